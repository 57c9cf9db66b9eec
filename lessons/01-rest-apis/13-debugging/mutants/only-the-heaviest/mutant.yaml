# Weighs only the heaviest item.
fails: [test_postage]
hint: "that of all the items"
