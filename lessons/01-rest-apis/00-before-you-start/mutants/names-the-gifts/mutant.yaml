# Selects today's gifts by name.
fails: [test_gifts]
hint: "Items and prices change"
