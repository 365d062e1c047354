stages: [check]
.molly:
  stage: check
  image: golang:1.27
  before_script:
    - git clone --depth 1 --branch "$MOLLY_REF" "$MOLLY" .molly
    - go build -C .molly -o "$PWD/.molly-bin/" ./cmd/molly
    - export PATH="$PWD/.molly-bin:$PATH"
lint:
  extends: .molly
  script:
    - molly fmt --check specs
    - molly lint specs --werror
test:
  extends: .molly
  parallel: 4
  script:
    - molly test specs --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL" --timeout-each 60s --junit junit.xml
  artifacts:
    when: always
    reports:
      junit: junit.xml
