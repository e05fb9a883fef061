site_name: Distributed systems
site_url: http://127.0.0.1/
theme:
  name: material
  font: false
  features:
    - navigation.instant
extra_javascript:
  - path: raftarium-light.js
    type: module
markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - { name: raft-story, class: raft-story }
        - { name: raft-logs, class: raft-logs }
nav:
  - Elections: index.md
  - Logs: logs.md
  - From a file: file.md
