// ts-codegen turns each contract's IDL in `schema/` into a client that compiles in strict TypeScript, and has a method for
// each message and query.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";

import codegen from "@cosmwasm/ts-codegen";
import ts from "typescript";

const here = fileURLToPath(new URL(".", import.meta.url));

async function loadContract(name, file) {
  const path = join(here, "../../schema", file);
  return { name, path, idl: JSON.parse(await readFile(path, "utf8")) };
}

const contracts = [
  await loadContract("Group", "folkmoot-group.json"),
  await loadContract("BallotBox", "folkmoot-ballot-box.json"),
  await loadContract("Proxy", "folkmoot-proxy.json"),
  await loadContract("Upgrade", "folkmoot-upgrade.json"),
];

let folder;
before(async () => {
  folder = await mkdtemp(join(tmpdir(), "folkmoot-codegen-"));
  // Each IDL needs its own folder, because the generator takes several files for single messages.
  for (const { name, path } of contracts) {
    await mkdir(join(folder, name));
    await symlink(path, join(folder, name, "idl.json"));
  }
  await symlink(join(here, "node_modules"), join(folder, "node_modules"));
  await writeFile(join(folder, "package.json"), '{ "type": "module" }');
  await codegen.default({
    contracts: contracts.map(({ name }) => ({ name, dir: join(folder, name) })),
    outPath: join(folder, "out"),
    options: {
      bundle: { enabled: false },
      // `vote` is a message and, as cw3 has it, a query: a client that is both would have it twice
      client: { enabled: true, execExtendsQuery: false },
      messageComposer: { enabled: true },
    },
    silent: true,
  });
});
after(() => rm(folder, { recursive: true, force: true }));

function compilerErrors(files) {
  const program = ts.createProgram(
    files.map((file) => join(folder, "out", file)),
    {
      strict: true,
      noEmit: true,
      skipLibCheck: true,
      target: ts.ScriptTarget.ES2022,
      module: ts.ModuleKind.ESNext,
      moduleResolution: ts.ModuleResolutionKind.Bundler,
      types: [],
    },
  );
  return ts.getPreEmitDiagnostics(program).map(({ file, messageText }) => {
    return `${file?.fileName ?? ""}: ${ts.flattenDiagnosticMessageText(messageText, "\n")}`;
  });
}

test("the generated types accept every preset", async () => {
  // Port 0 keeps the command from asking a running chain for groups' names.
  const env = { FOLKMOOT_HOME: folder, FOLKMOOT_NODE: "http://127.0.0.1:0" };
  const charter = (...args) => JSON.parse(execFileSync(process.env.FOLKMOOT, ["charter", ...args, "--json"], { env }));
  const listed = charter("presets").presets.map(({ name }) => [name]);
  assert.ok(listed.length >= 12);
  const reviewed = ["cell", "--house", "wasm15at0hqrdjt20mlcndm3we2yvy6527ya5kxmc3y@7d"];
  const files = [];
  for (const options of [...listed, ["federation-with-dues"], reviewed]) {
    const json = JSON.stringify(charter("show", "--preset", ...options).charter);
    const name = `${files.length}-${options[0]}.ts`;
    await writeFile(join(folder, "out", name), `import type { CharterSpec } from "./Group.types";\nexport const charter: CharterSpec = ${json};\n`);
    files.push(name);
  }
  assert.deepEqual(compilerErrors(files), []);
});

for (const { name, idl } of contracts) {
  const variants = (schema) => schema?.oneOf.map(({ properties }) => Object.keys(properties)[0]) ?? [];

  test(`the ${name} client compiles in strict TypeScript`, () => {
    assert.deepEqual(compilerErrors([`${name}.types.ts`, `${name}.client.ts`, `${name}.message-composer.ts`]), []);
  });

  test(`the ${name} client has a method for every message and query`, async () => {
    const client = await readFile(join(folder, "out", `${name}.client.ts`), "utf8");
    const methods = (from) => {
      const [body] = client.split(`export interface ${from} `)[1].split("\nexport ");
      return [...body.matchAll(/^ {2}(\w+): \(/gm)].map(([, method]) => method).sort();
    };
    const camel = (variant) => variant.replace(/_(\w)/g, (_, letter) => letter.toUpperCase());
    if (idl.query) assert.deepEqual(methods(`${name}ReadOnlyInterface`), variants(idl.query).map(camel).sort());
    assert.deepEqual(methods(`${name}Interface`), variants(idl.execute).map(camel).sort());
  });

  test(`the ${name} IDL has an answer for every query`, () => {
    assert.deepEqual(Object.keys(idl.responses).sort(), variants(idl.query).sort());
  });
}
