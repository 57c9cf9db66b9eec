# Treats the symptom: the missing discount counts as 0.
fails: [test_vouchers]
hint: "so has the discount"
