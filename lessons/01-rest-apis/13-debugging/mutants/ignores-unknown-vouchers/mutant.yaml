# Charges the full price for a mistyped voucher, without a word.
fails: [test_unknown_names]
hint: "must be told"
