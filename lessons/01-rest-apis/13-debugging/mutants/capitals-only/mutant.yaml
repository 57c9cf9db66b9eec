# Rejects a valid voucher in lower case.
fails: [test_vouchers]
hint: "Which spelling"
