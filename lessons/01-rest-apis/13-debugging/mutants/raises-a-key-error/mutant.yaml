# Replaces `get`, but still looks up what the customer typed.
fails: [test_vouchers]
hint: "Which spelling"
