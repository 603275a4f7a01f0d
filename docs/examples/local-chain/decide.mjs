// A group's members propose and pass the edits that `folkmoot deploy` has prepared for it.
import { findGroup } from './groups.mjs';
import { run, voteOnDeployment, waitForStatus } from './steps.mjs';

run(async () => {
  const [name] = process.argv.slice(2);
  if (!name) throw new Error('Usage: node decide.mjs GROUP');
  const group = await findGroup(name);
  for (const number of await voteOnDeployment(group)) await waitForStatus(group, number, 'executed');
});
