# Expects that stock refuses 0 pieces. orders never sends that.
fails: [test_allows_harmless_changes]
hint: Do not send what orders never sends
