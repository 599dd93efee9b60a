# A serving certificate of an issuer that the cluster has.
certificates:
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: platform
  commonName: webhook.platform.svc
  privateKey: {algorithm: RSA, size: 4096}
  duration: 720h
  renewBefore: 240h
