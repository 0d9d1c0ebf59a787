heartbeat-interval: 100
election-timeout: 1000
pre-vote: false
