replay:
  extends: .molly
  script:
    - | # a new project has no trace yet
      if find corpus -name '*.trace' -o -name '*.live' 2>/dev/null | grep . >/dev/null; then
        molly replay corpus --exec --timeout-each 60s --junit replay.xml
      fi
  artifacts:
    when: always
    reports:
      junit: replay.xml
search:
  extends: .molly
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - molly fuzz specs/ack.ded --time 20m --until 0 --seed "$CI_PIPELINE_ID" --save found --junit fuzz.xml
  artifacts:
    when: always
    paths: [found]
    reports:
      junit: fuzz.xml
