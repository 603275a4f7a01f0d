import { type Client, type Schemas, ok, record } from './index.js';

/** Books the first resource that fits some words and is free. */
export async function bookAny(client: Client, q: string, period: Schemas['Period']) {
  const query = { q, free_from: period.start, free_until: period.end, access: 'open' } as const;
  const [found] = (await ok(client.GET('/api/v1/resources/search', { params: { query } }))).items;
  return found && record(client, { event_type: 'booking_requested', data: { resource_id: found.id, period } });
}
