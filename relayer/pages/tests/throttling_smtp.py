"""An SMTP server that throttles as mail providers do, for the test `large_mailing`.

    python3 throttling_smtp.py FOLDER

It prints its port. It reads the time from FOLDER/clock, so that the test can skip the waits, and appends a line to
FOLDER/events for each login, accepted mail and refusal.
"""
import asyncio
import logging
import sys
from pathlib import Path

from aiosmtpd.smtp import SMTP, AuthResult

LOGINS_PER_HOUR = 20
PER_MINUTE = 30
PER_DAY = 2000
REFUSE_EVERY = 81

RATE_LIMIT = "454 Throttling failure: Maximum sending rate exceeded."
MINUTE_LIMIT = "421 4.4.2 Message submission rate for this client has exceeded the configured limit"
LOGIN_LIMIT = "454 4.7.0 Too many login attempts, please try again later."
GMAIL_QUOTA = "550 5.4.5 Daily user sending limit exceeded."
MICROSOFT_QUOTA = "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"

folder = Path(sys.argv[1])
events = (folder / "events").open("a", buffering=1)


def now():
    return int((folder / "clock").read_text())


def count_within(times, seconds):
    since = now() - seconds
    return sum(at > since for at in times)


def refuse(kind, reply):
    print(kind, file=events)
    return reply


class Provider:
    def __init__(self):
        self.logins = []
        self.accepted = []
        self.attempts = 0

    def authenticate(self, _server, _session, _envelope, _mechanism, login):
        if count_within(self.logins, 3600) >= LOGINS_PER_HOUR:
            return AuthResult(success=False, handled=False, message=refuse("login-limit", LOGIN_LIMIT))
        self.logins.append(now())
        print("login", file=events)
        return AuthResult(success=(login.login, login.password) == (b"club", b"secret"), handled=False)

    def is_quota_spent(self):
        return count_within(self.accepted, 86400) >= PER_DAY

    async def handle_MAIL(self, server, _session, envelope, address, _options):
        if count_within(self.accepted, 60) >= PER_MINUTE:
            asyncio.get_running_loop().call_soon(server.transport.close)
            return refuse("minute-limit", MINUTE_LIMIT)
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        # The first day ends with Gmail's reply, and the second with Microsoft's.
        if self.is_quota_spent() and len(self.accepted) < 2 * PER_DAY:
            return refuse("gmail-quota", GMAIL_QUOTA)
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server, _session, envelope):
        if self.is_quota_spent():
            return refuse("microsoft-quota", MICROSOFT_QUOTA)
        self.attempts += 1
        if self.attempts % REFUSE_EVERY == 0:
            return refuse("rate-limit", RATE_LIMIT)
        self.accepted.append(now())
        print("accepted", *envelope.rcpt_tos, file=events)
        return "250 OK"


async def main():
    logging.getLogger("mail.log").setLevel(logging.ERROR)
    provider = Provider()

    def connection():
        return SMTP(provider, hostname="localhost", authenticator=provider.authenticate, auth_require_tls=False)

    server = await asyncio.get_running_loop().create_server(connection, "127.0.0.1", 0)
    print(server.sockets[0].getsockname()[1], flush=True)
    # The test closes this pipe when it ends, however it ends.
    await asyncio.to_thread(sys.stdin.read)


asyncio.run(main())
