# Orders too many teapots and looks at the stock, but not at the status.
fails: [test_notices_refusals_with_effects]
hint: Callers rely on 409
