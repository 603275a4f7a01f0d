// A person at Keycloak's own forms, and its administrator.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';

const { TEST_KEYCLOAK: keycloak, SERVICES } = process.env;
const redirect_uri = 'http://127.0.0.1/callback';
export const password = randomBytes(16).toString('hex');
export const issuer = `${keycloak}/realms/icn`;

export const tokens = async (fields, realm = issuer) => (await fetch(`${realm}/protocol/openid-connect/token`, { method: 'POST', body: new URLSearchParams(fields) })).json();

export async function addUser(realm, username, more) {
  const admin = { grant_type: 'password', client_id: 'admin-cli', username: 'admin', password: readFileSync(`${SERVICES}/admin.password`, 'utf8').trim() };
  const headers = { authorization: `Bearer ${(await tokens(admin, `${keycloak}/realms/master`)).access_token}`, 'content-type': 'application/json' };
  const user = { username, enabled: true, email: `${username}@example.org`, firstName: username, lastName: realm, credentials: [{ type: 'password', value: password }], ...more };
  const answer = await fetch(`${keycloak}/admin/realms/${realm}/partialImport`, { method: 'POST', headers, body: JSON.stringify({ ifResourceExists: 'OVERWRITE', users: [user] }) });
  assert.ok(answer.ok, await answer.text());
}

/** The authorization code flow with PKCE: follows each redirect, and sends each form. */
export async function logIn(client_id, username, more = {}) {
  const [code_verifier, cookies] = [randomBytes(32).toString('hex'), new Map()];
  const code_challenge = createHash('sha256').update(code_verifier).digest('base64url');
  let url = `${issuer}/protocol/openid-connect/auth?${new URLSearchParams({ client_id, redirect_uri, response_type: 'code', scope: 'openid', code_challenge, code_challenge_method: 'S256', ...more })}`;
  for (let body, hops = 0; !url.startsWith(redirect_uri); hops += 1) {
    const realm = url.split('/')[4];
    const cookie = [...cookies].flatMap(([key, pair]) => (key.startsWith(realm) ? pair : [])).join('; ');
    const answer = await fetch(url, { method: body ? 'POST' : 'GET', body, headers: { cookie }, redirect: 'manual' });
    for (const line of answer.headers.getSetCookie()) cookies.set(realm + line.split('=')[0], line.split(';')[0]);
    const html = await answer.text();
    const hidden = [...html.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/gi)].map((found) => found.slice(1));
    url = answer.headers.get('location') ?? html.match(/action="([^"]+)"/i)?.[1].replaceAll('&amp;', '&');
    assert.ok(url && hops < 20, html.replace(/<[^>]*>|\s+/g, ' '));
    body = answer.ok ? new URLSearchParams({ username, password, ...Object.fromEntries(hidden) }) : undefined;
  }
  return tokens({ grant_type: 'authorization_code', client_id, redirect_uri, code_verifier, code: new URL(url).searchParams.get('code') });
}
