// The two parts of Keplr that its extension puts in a page. keplr.mjs bundles this file.
import { InjectedKeplr, Keplr, injectKeplrToWindow } from '@keplr-wallet/provider';
import { JSONUint8Array } from '@keplr-wallet/router';

const VERSION = '0.12.313';
const ignore = () => {};

const background = {
  async sendMessage(port, message) {
    message.origin = location.origin;
    const reply = await window.askKeplr({ port, type: message.type(), msg: JSONUint8Array.wrap(message) });
    if (reply.error) throw Object.assign(new Error(), reply.error);
    return JSONUint8Array.unwrap(reply.result);
  },
};
InjectedKeplr.startProxy(new Keplr(VERSION, 'core', background), undefined);

const forEthereum = { uuid: 'keplr', name: 'Keplr', rdns: 'app.keplr', icon: '' };
const forStarknet = { id: 'keplr', name: 'Keplr', icon: '' };
injectKeplrToWindow(new InjectedKeplr(undefined, VERSION, 'extension', ignore, ignore, undefined, undefined, forEthereum, forStarknet));
