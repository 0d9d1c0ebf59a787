scope: db
bootstrap:
  dcs:
    ttl: 30
    loop_wait: 10
    retry_timeout: 10
