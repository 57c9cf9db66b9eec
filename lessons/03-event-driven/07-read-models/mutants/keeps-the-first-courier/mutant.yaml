# Misses a change of courier.
fails: [test_courier, test_rebuild]
hint: "newest parcel event"
