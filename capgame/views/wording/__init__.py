"""Names and phrases that several kinds of view share.

- `anomalies`: wrong answers, described by their effect on a customer.
- `correctness`: the correctness budget as a count of one harm, or as a priced sum.
- `values`: stored values as prices, carts or seats.
- `cuts`: which side of a cut counts as cut off.
- `regions`: region names in sentences.
"""
