// The interface in `schema/folkmoot-group.json` is what ts-codegen reads: out of it comes a client that TypeScript takes
// at its strictest, with a method for each message and query.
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
const file = join(here, "../../schema/folkmoot-group.json");
const idl = JSON.parse(await readFile(file, "utf8"));

let folder;
before(async () => {
  folder = await mkdtemp(join(tmpdir(), "folkmoot-codegen-"));
  // a folder with nothing else: of several files the generator takes each for a message
  await mkdir(join(folder, "schema"));
  await symlink(file, join(folder, "schema/folkmoot-group.json"));
  await symlink(join(here, "node_modules"), join(folder, "node_modules"));
  await writeFile(join(folder, "package.json"), '{ "type": "module" }');
  await codegen.default({
    contracts: [{ name: "Group", dir: join(folder, "schema") }],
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

test("the generated client compiles in strict TypeScript", () => {
  assert.deepEqual(compilerErrors(["Group.types.ts", "Group.client.ts", "Group.message-composer.ts"]), []);
});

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

test("every message and every query has a method", async () => {
  const client = await readFile(join(folder, "out/Group.client.ts"), "utf8");
  const methods = (from) => {
    const [body] = client.split(`export interface ${from} `)[1].split("\nexport ");
    return new Set([...body.matchAll(/^ {2}(\w+): \(/gm)].map(([, name]) => name));
  };
  const camel = (name) => name.replace(/_(\w)/g, (_, sign) => sign.toUpperCase());
  const names = (schema) => schema.oneOf.map(({ properties }) => camel(Object.keys(properties)[0]));

  const queries = methods("GroupReadOnlyInterface");
  assert.ok(names(idl.query).length > 40);
  assert.deepEqual(names(idl.query).filter((name) => !queries.has(name)), []);
  const messages = methods("GroupInterface");
  assert.ok(names(idl.execute).length > 50);
  assert.deepEqual(names(idl.execute).filter((name) => !messages.has(name)), []);
});
