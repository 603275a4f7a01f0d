// Runs one step of a story against the site at SITE_URL. `organisations.sh` moves the clock between steps.
//
//   node main.mjs STORY STEP
const [story, step] = process.argv.slice(2);
const steps = await import(`./${story}.mjs`);
await steps[step]();
