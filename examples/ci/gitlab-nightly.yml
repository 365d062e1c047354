replay:
  extends: .molly
  script:
    - molly replay corpus --exec --timeout-each 60s --junit replay.xml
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
