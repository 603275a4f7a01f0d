// An SMTP server for the sites that `record` starts. It appends each mail to a file that is named after its recipient.
//
//   node mailbox.mjs PORT FOLDER
import { appendFileSync } from "node:fs";
import { createServer } from "node:net";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";

const [port, folder] = process.argv.slice(2);

createServer((socket) => {
  let recipient = "";
  /** @type {string[] | undefined} The lines of the mail that is arriving. */
  let mail;
  const lines = createInterface({ input: socket, crlfDelay: Infinity });
  // A site that stops resets its connection.
  lines.on("error", () => socket.destroy());
  lines.on("line", (line) => {
    if (mail && line !== ".") {
      mail.push(line);
      return;
    }
    if (mail) appendFileSync(join(folder, basename(recipient)), `${mail.join("\n").replaceAll("=\n", "")}\n`);
    recipient = /^RCPT TO:<(.*)>/.exec(line)?.[1] ?? recipient;
    mail = line === "DATA" ? [] : undefined;
    socket.write(mail ? "354 go on\r\n" : "250 done\r\n");
  });
  socket.write("220 ready\r\n");
}).listen(Number(port), "127.0.0.1");
