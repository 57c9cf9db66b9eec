# Repeats its keys after a restart, so a new payment is mistaken for an old one.
fails: [test_charges_once]
hint: "A counter starts again"
