"""The cluster map: regions in a row, their machines and customers, and the links and faults between them.

`cluster_map` composes it. `layout`, `chip_layout` and `link_rows` compute positions and draw nothing. `regions`,
`chips` and `customers` draw what a region holds; `region_links`, `links`, `routes` and `messages` what connects them;
`walls` and `fault_labels` the faults of the network; and `request_path` the way of one request.
"""
