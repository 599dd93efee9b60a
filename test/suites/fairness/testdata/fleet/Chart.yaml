apiVersion: v2
name: fleet
description: Many services, each with an autoscaler.
type: application
version: 1.0.0
