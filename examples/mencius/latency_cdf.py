"""Draws the distribution of write latencies at each site, from the records in the folder that it is given."""
import sys
from pathlib import Path

import matplotlib.pyplot as plt
import pandas as pd

report = Path(sys.argv[1])
rows = pd.concat(map(pd.read_csv, sorted(report.glob("records/requests/*.csv"))))
writes = rows[(rows.operation == "write") & (rows.outcome == "ok")]

figure, panels = plt.subplots(1, writes.variant.nunique(), figsize=(9, 2.6), sharex=True, sharey=True, layout="constrained")
for panel, (variant, of_variant) in zip(panels, writes.groupby("variant", sort=False)):
    for zone, of_zone in of_variant.groupby("zone"):
        panel.ecdf(1000 * of_zone.seconds, label=zone.split("/")[0])
    panel.set(title=variant, xlabel="write latency (ms)")
panels[0].set(ylabel="share of writes")
panels[-1].legend(title="site")
figure.savefig(report / "latency-cdf.png", dpi=110)
