name: Release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+", "v[0-9]+.[0-9]+.[0-9]+-[0-9A-Za-z]*"]
permissions:
  contents: write
  packages: write
  id-token: write # signs the provenance
  attestations: write
jobs:
  checks:
    uses: ./.github/workflows/checks.yaml
  release:
    needs: checks
    runs-on: ubuntu-latest
    timeout-minutes: 180
    env:
      VERSION: ${{ github.ref_name }}
      IMAGE: ${{ vars.REGISTRY }}/${{ github.repository }}
      REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
    steps:
      - if: vars.REGISTRY == ''
        run: echo "set the repository variable REGISTRY; see docs/development/release.md" && exit 1
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # tests build the released commits
          persist-credentials: false
      - uses: ./.github/actions/setup-go
        with:
          cache: false # a release uses nothing that another run has built
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends skopeo
      - run: make release-dry-run
      - if: vars.PROVENANCE != 'off'
        uses: actions/attest-build-provenance@v3
        with:
          subject-checksums: dist/SHA256SUMS
      - uses: docker/login-action@v4
        with:
          registry: ${{ vars.REGISTRY }}
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - id: publish
        run: make publish
        env:
          GH_TOKEN: ${{ github.token }}
      - if: vars.PROVENANCE != 'off'
        uses: actions/attest-build-provenance@v3
        with:
          subject-name: ${{ steps.publish.outputs.image }}
          subject-digest: ${{ steps.publish.outputs.digest }}
          push-to-registry: true
