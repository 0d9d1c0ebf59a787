scope: db
bootstrap:
  dcs:
    ttl: 20
    loop_wait: 4
    retry_timeout: 5
