// Checks the record of a secret vote, and prints its totals, winners and warnings as JSON.
//
// This checker also tests the manual. Change it only from docs/integrating/verify-a-vote.md and the pages that it links
// to, and share no code with the product.
import { readFileSync } from 'node:fs';
import { checkRecord } from './src/record.mjs';

const files = process.argv.slice(2);
if (files.length !== 1) {
  console.error('Usage: node tests/checker/check.mjs RECORD.json');
  process.exit(2);
}
try {
  console.log(JSON.stringify(checkRecord(JSON.parse(readFileSync(files[0], 'utf8')))));
} catch (error) {
  console.error(`${files[0]}: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 1;
}
