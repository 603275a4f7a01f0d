// A typed client of the commons. `npm ci` generates api.ts from the OpenAPI description, and builds dist/.
import createClient from 'openapi-fetch';
import type { components, paths } from './api.js';

export type Schemas = components['schemas'];
export type Client = ReturnType<typeof connect>;

/** Anything that signs a text: `personal_sign`, `signArbitrary`, WebAuthn. */
export interface Wallet {
  address: string;
  sign(text: string): Promise<unknown>;
}

/** Of a server, with an access token of its own or of its identity provider. */
export const connect = (baseUrl: string, token = '') => createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });

/** The answer. A refusal is thrown, with its problem as `cause`. */
export async function ok<T>(asked: Promise<{ data?: T; error?: Schemas['Problem'] }>): Promise<T> {
  const { data, error } = await asked;
  if (error) throw new Error(error.detail, { cause: error });
  return data as T;
}

/** Tokens for a wallet. With `bind`, that token's account at the identity provider stands for the wallet from now on. */
export async function signIn(origin: string, wallet: Wallet, bind?: string) {
  const door = connect(origin);
  const { text } = await ok(door.POST('/api/v1/auth/challenge', { body: { wallet: wallet.address } }));
  // a wallet would as readily sign a ballot
  if (!text.startsWith(`${new URL(origin).host} wants you to sign in`)) throw new Error(`${origin} asks for a signature that is no sign-in to it`);
  return ok(door.POST('/api/v1/auth/token', { body: { grant_type: 'wallet', text, signature: await wallet.sign(text), bind } }));
}

/** Records a fact. Keep the key to send it again safely. */
export const record = (client: Client, body: Schemas['Request'], key: string = crypto.randomUUID()) =>
  ok(client.POST('/api/v1/events', { params: { header: { 'Idempotency-Key': key } }, body }));
