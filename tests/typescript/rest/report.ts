// A member's script. The test generates `api.ts` from the running site's OpenAPI document, and compiles both.
import createClient from 'openapi-fetch';

import type { components, paths } from './api.js';

type Problem = components['schemas']['Problem'];
type Result<T> = Promise<{ data?: T; error?: Problem }>;

/** Returns a response's data, or throws its problem's type. */
async function ok<T>(result: Result<T>): Promise<T> {
  const { data, error } = await result;
  if (data === undefined) throw new Error(error?.type);
  return data;
}

/** Follows a list's cursors to its end. */
async function all<T>(page: (cursor?: string) => Result<{ items: T[]; next?: string | null }>): Promise<T[]> {
  const items: T[] = [];
  let cursor: string | undefined;
  do {
    const found = await ok(page(cursor));
    items.push(...found.items);
    cursor = found.next ?? undefined;
  } while (cursor);
  return items;
}

export function connect(baseUrl: string, secret: string) {
  const client = createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${secret}` } });
  return {
    groups: () => all((cursor) => client.GET('/api/v1/groups', { params: { query: { cursor } } })),
    members: (group: string, limit: number) =>
      all((cursor) => client.GET('/api/v1/groups/{group}/members', { params: { path: { group }, query: { cursor, limit } } })),
    openProposals: (group: string) =>
      all((cursor) =>
        client.GET('/api/v1/groups/{group}/proposals', { params: { path: { group }, query: { cursor, state: 'open' } } }),
      ),
    votes: (group: string, id: string) =>
      all((cursor) => client.GET('/api/v1/groups/{group}/proposals/{id}/votes', { params: { path: { group, id }, query: { cursor } } })),
    comments: (group: string, id: string) =>
      ok(client.GET('/api/v1/groups/{group}/proposals/{id}/comments', { params: { path: { group, id } } })),
    comment: (group: string, id: string, text: string) =>
      ok(client.POST('/api/v1/groups/{group}/proposals/{id}/comments', { params: { path: { group, id } }, body: { text } })),
  };
}
