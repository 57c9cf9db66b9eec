# Takes any text of an error, but insists on the field. orders never reads it.
fails: [test_allows_harmless_changes, test_notices_missing_404]
hint: Even the field `detail` may go.
