// Checks that every panel of the shipped dashboard has data in a relayer's saved metrics.
//
//   node tests/local-chain/panels.mjs METRICS
import { readFileSync } from 'node:fs';

const board = JSON.parse(readFileSync(new URL('../../relayer/operations/board.json', import.meta.url), 'utf8'));
const samples = [...readFileSync(process.argv[2], 'utf8').matchAll(/^(\w+)(\{.*\})? (\S+)$/gm)].map(
  ([, name, labels = '', value]) => ({ name, labels, value: Number(value) }),
);

/** Returns the selectors in a query that match no sample. Prometheus itself supplies `up`. */
function emptySelectors(query) {
  const selectors = [...query.matchAll(/(folkmoot_\w+)(?:\{(.*?)\})?( > 0)?/g)];
  const hasData = ([, name, label = '', filter]) => {
    // A histogram without observations has no quantile.
    const needsPositive = Boolean(filter) || name.endsWith('_bucket');
    return samples.some((sample) => sample.name === name && sample.labels.includes(label) && (sample.value > 0 || !needsPositive));
  };
  return selectors.filter((selector) => !hasData(selector)).map(([text]) => text);
}

const panels = board.panels.filter((panel) => panel.type !== 'row');
for (const { title, targets } of panels) {
  const empty = new Set(targets.flatMap(({ expr }) => emptySelectors(expr)));
  if (empty.size === 0) continue;
  console.error(`The panel "${title}" has no data for ${[...empty].join(', ')}`);
  process.exitCode = 1;
}
if (!process.exitCode) console.log(`All ${panels.length} panels of the dashboard have data.`);
