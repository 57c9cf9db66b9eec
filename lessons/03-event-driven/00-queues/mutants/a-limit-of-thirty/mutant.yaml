# Takes thirty orders, whose mails need nearly all of the ten seconds at a stop.
fails: [test_limit]
hint: asyncio.Queue(maxsize=20)
