## Signing in

sign-in-lead = Sign in to vote, comment and see what needs you.
sign-in-invited = You're invited to { $group }
sign-in-passkey-about = A passkey uses your fingerprint, face or screen lock. There is no password and nothing to install.
sign-in-confirm = That passkey doesn't belong to a member yet. Sign in once more to confirm it, or choose another passkey.
sign-in-no-script = Turn on JavaScript and reload this page to use a passkey, or to open a members-only group. Without JavaScript, you can take part only in a public group: enter your address under “I have a crypto wallet”.
sign-in-crypto = I have a crypto wallet
sign-in-lost = Lost your device?
sign-in-lost-backup = If your passkey is synced, or you added a backup passkey, sign in with it on another device.
sign-in-lost-recovery = Otherwise, use your recovery code, or ask other members to let you back in.
sign-in-trust = Who can use my passkey?
sign-in-continue = Continue
sign-in-other = Sign in with another sign-in method
signed-in = You're signed in.
signed-in-as = You're signed in as { $name }.
submit-connect = Sign in
sign-out = Sign out
wallet-no-challenge = We couldn't start signing you in. Check your connection, and try again.
problem-challenge-expired = That sign-in has expired or was already used. Try again.
problem-other-origin = Your passkey was used at a different address from this site's. Sign in at this address:
problem-unsent = You are not signed in, so nothing was sent. We have kept what you typed for an hour. Sign in to continue.
unsent-restored = We have filled in what you typed before you signed in. It hasn't been sent yet. Enter any vote, code or bank details again, and check any attached file.
unsent-not-restored = The form that you used before you signed in wasn't sent, and this page no longer has it. You can copy anything that you typed from here.
session-ended = You've been signed out. Sign in to see your groups, and any votes that are waiting for you.
sign-in-forget = Forget me on this device

## Voting cards

card-use = Sign in with a voting card
card-create = Print a voting card instead
card-sign = Sign with my voting card
card-heading = Show your voting card
card-scan = Scan with the camera
card-aim = Hold the card's square code in front of the camera.
card-no-camera = The camera isn't available. Type the code instead.
card-code = Or type the card's code
card-code-hint = 30 letters and digits. Spaces and capitals don't matter. This device doesn't keep it.
card-continue = Use this card
card-cancel = Cancel
card-cancelled = Nothing was signed. Press the button to try again.
card-mistyped = That code has a typing mistake. Compare it with your card, one group at a time.
card-other = That card belongs to somebody else. Use your own, or sign out first.
card-tracking = To check your ballot later, write down its tracking code:
card-title = Voting card
card-how = Go to { $site }, choose “Sign in with a voting card”, and scan or type this code.
card-guard = Guard this card like a house key. Anybody who has it, or a photo of it, can vote in your name. Nobody can print it again. If you lose it, choose “Lost your device?” when signing in.
card-print = Print on paper
card-printed = I have it on paper
card-check = Now check your new card
card-not-this = That is another card. Use the one that you have just printed.
card-session = You signed in with a voting card. For your safety, this lasts only a few minutes.
card-finish = Finish and sign out
backup-lead-card = Your voting card is your only key, so guard it. Set up one of these now, so that you can get back in if you lose it.
problem-card-unknown = No member of this site has that voting card. It may have been replaced. If you were joining, open your invitation again.

## The account page

page-account = Your account
account-no-groups = You aren't a member of any group yet. Ask a member for an invitation.
account-member-since = { $name } · joined { $day }
account-backup = Passkeys
account-backup-about = A backup passkey on another device lets you vote if you lose this one. Removing a lost passkey from all your groups also signs its devices out.
account-no-backup = No backup
account-keys = { $count ->
        [one] 1 key
       *[other] { $count } keys
    }
account-settings = Settings
account-technical = Verify your key
account-key-about = This is your public key or wallet address. It isn't secret. A group needs it to add you, or to restore your access.
devices = Signed-in devices
devices-about = These devices signed in with the same key as this one. Each stays signed in for { $time }.
devices-about-renewed = These devices signed in with the same key as this one. Each is signed out after { $time } without a visit.
device-name = { $browser } on { $system }
device-unknown = Unknown device
device-since = Signed in { $at }
device-current = This device
sign-out-others = Sign out all other devices

## Tokens for scripts

page-api-tokens = Tokens for scripts
api-tokens-lead = A token lets a program of yours read one group as you do. It can never vote or sign for you.
api-tokens-none = You have no tokens.
api-tokens-own = Your tokens
api-tokens-ending = A token also ends if you leave the group, remove this passkey from it, or your account is frozen for a recovery.
api-token-new = New token
api-token-created = Your token is ready
api-token-once = Copy it now, because it is shown only once. Keep it as secret as a password.
api-token-copy = Copy token
api-token-expires = Expires { $day }
field-token-name = What is it for?
hint-token-name = For example, Monthly report.
field-token-access = What may it do?
token-access-read = Only read
token-access-write = Read and make changes, such as posting comments
field-token-days = Days until it expires
submit-create-token = Create token
problem-too-many-tokens = You have too many tokens. Revoke one first.
problem-token-unknown = You have no such token. It may have been revoked already.
problem-token-other-group = This token is for another group.
problem-token-read-only = This token can only read.
problem-session-required = A token can't do this. Sign in instead.

## Signing

sign-vote = Confirm your vote
sign-action = Review and confirm
sign-your-vote = Your vote
sign-another-way = Sign another way
sign-no-script = Without JavaScript, choose “Sign another way” below.
sign-own-fee = Your wallet sends this transaction, and pays its fee.
passkey-label = Passkey
passkey-ending = Key ending in { $ending }

## Receipts

voted-received = Counting your vote
voted-counted = Your vote is counted
voted-refused = Your vote wasn't counted
acted-received = Almost done
acted-counted = Done
acted-refused = That didn't go through
you-voted-on = { $kind ->
        [abstain] You abstained on { $title }.
        [stand_aside] You stood aside on { $title }.
        [block] You voted to block { $title }.
        [consent] You consented to { $title }.
        [object] You objected to { $title }.
        [delegated] Your vote on { $title }: { $choice }.
       *[other] You voted { $choice } on { $title }.
    }
member-voted-on = The vote on { $title } was: { $choice }.
receipt-waiting = This usually takes a few seconds. You can close this page.
receipt-next = Next: { $subject }
receipt-verify = Verify
