// Random ids only ever get a 404. This configuration takes Schemathesis past the lookup of each operation.
import { ok } from '../../relayer/resources/client/typescript/dist/index.js';

/**
 * Returns a `schemathesis.toml` that gives every path with an id one that the client may read.
 * @param {ReturnType<typeof import('../../relayer/resources/client/typescript/dist/index.js').connect>} client
 */
export async function realIds(client) {
  const first = async (kind) => (await ok(client.GET('/api/v1/aggregates', { params: { query: { kind } } }))).items[0].id;
  const ids = {
    aggregates: await first('exchange'),
    cooperatives: await first('cooperative'),
    members: (await ok(client.GET('/api/v1/me'))).actor.member,
    proposals: (await ok(client.GET('/api/v1/proposals')))[0].id,
    resources: await first('resource'),
  };
  const table = ([path, id]) => `[[operations]]\ninclude-path-regex = '^/api/v1/${path}/\\{id\\}'\nparameters = { "path.id" = "${id}" }\n`;
  return Object.entries(ids).map(table).join('\n');
}
