// Passes requests on to the site that `record` started, and appends each exchange to a file.
//
//   node proxy.mjs PORT SITE-PORT FILE
import { appendFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { text } from "node:stream/consumers";

const [port, sitePort, file] = process.argv.slice(2);

createServer(async (incoming, outgoing) => {
  const { method, headers } = incoming;
  const { pathname, search } = new URL(incoming.url, "http://localhost");
  const path = pathname + search;
  const body = await text(incoming);
  request({ host: "127.0.0.1", port: sitePort, method, path, headers }, async (response) => {
    const status = response.statusCode;
    const answer = await text(response);
    appendFileSync(file, `${JSON.stringify({ method, path, headers, body, status, answer })}\n`);
    outgoing.writeHead(status, response.headers).end(answer);
  }).end(body);
}).listen(port, "127.0.0.1");
