name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # Every push and pull request gets the gate. The nightly run, and one started by hand before a release, get the rest.
        job: >-
          ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch')
            && '["full 1/4", "full 2/4", "full 3/4", "full 4/4", "seeds", "audit"]'
            || '["default", "lint", "gate"]') }}
    steps:
      - uses: actions/checkout@v6
        with:
          # The version is the commit count, and the upgrade test builds the last release.
          fetch-depth: 0
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - if: ${{ matrix.job != 'gate' && !startsWith(matrix.job, 'full') }}
        run: bash .ci/run ${{ matrix.job }}
      # Network namespaces, disk faults and Wine require root.
      - if: matrix.job == 'gate' || startsWith(matrix.job, 'full')
        run: |
          sudo git config --system --add safe.directory '*'
          sudo --set-home env "PATH=$PATH" CI=true bash .ci/run ${{ matrix.job }}
      - if: failure()
        run: sudo chown -R "$USER" artifacts
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-results-${{ strategy.job-index }}
          path: artifacts/test-results

  # Publishes the recorded tour with GitHub Pages, if the repository has opted in.
  tour:
    if: github.event_name == 'push' && vars.PUBLISH_TOUR == 'true'
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - run: mkdir site && cp docs/tour.html site/index.html
      - uses: actions/upload-pages-artifact@v4
        with:
          path: site
      - id: deployment
        uses: actions/deploy-pages@v4

  # The image and the manifest on a real kubelet, with the commands of docs/operate/kubernetes.md.
  kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
      - uses: helm/kind-action@v1
        with:
          cluster_name: actordist
      - name: Build the image
        run: |
          docker build -f deploy/Dockerfile -t actordist:local .
          kind load docker-image actordist:local --name actordist
      - name: Install
        run: |
          docker run --rm --user "$(id -u)" --volume "$PWD:/work" --workdir /work actordist:local init --kubernetes default
          kubectl create secret generic actordist --from-file=actordist-cluster/pods.secret
          kubectl apply -f deploy/kubernetes/actordist.yaml
          kubectl rollout status statefulset/actordist --timeout 5m
          kubectl exec actordist-0 -- pbm register put -k color -v green
      - name: Lose a volume, and restart every pod meanwhile
        run: |
          kubectl delete pvc data-actordist-1 --wait=false
          kubectl delete pod actordist-1 --timeout 2m
          for _ in {1..90}; do
            kubectl exec actordist-1 -- pbm register get -k color && break
            sleep 2
          done
          # Some versions of Kubernetes would not start a roll beside the unready pod.
          kubectl delete pod actordist-2 --wait=false
          kubectl rollout restart statefulset/actordist
          for _ in {1..30}; do
            kubectl logs actordist-2 | grep 'may not stop yet' && break
            sleep 2
          done
          kubectl logs actordist-2 | grep 'may not stop yet'
          kubectl exec actordist-0 -- pbm replicas replace -o actordist-1
          kubectl rollout status statefulset/actordist --timeout 10m
      - name: Scale to five replicas
        run: |
          kubectl scale statefulset/actordist --replicas=5
          kubectl rollout status statefulset/actordist --timeout 5m
          kubectl exec actordist-0 -- pbm replicas add -n actordist-3 -n actordist-4
          kubectl exec actordist-4 -- pbm --all cluster show
          kubectl exec actordist-4 -- pbm register get -k color | grep green
      - if: failure()
        run: |
          kubectl describe pods
          kubectl logs --selector app=actordist --prefix --tail 200

  # The README's two commands.
  platform:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-latest, extension: sh }
          - { os: windows-latest, extension: ps1 }
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - run: ./scripts/demo.${{ matrix.extension }}
      - if: ${{ !cancelled() }}
        run: ./scripts/test.${{ matrix.extension }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-results-${{ matrix.os }}
          path: artifacts/test-results
