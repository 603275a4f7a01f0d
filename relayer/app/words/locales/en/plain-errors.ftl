# How the web app words errors whose own sentence is for programmers.

## Texts that are too long. Their limits are in bytes, which no reader can count.

length-note = Accented letters and emoji count as more than one.
plain-why-charter-procedure-name-length = Write 1 to { $limit } characters for the voting rule's name. { length-note }
plain-why-charter-contribution-denom-length = Write 1 to { $limit } characters for the currency of contributions.
plain-why-charter-coin-invalid = A currency's name must have 1 to { $limit } characters, and an amount can be at most { $max }.
plain-why-charter-admission-note-too-long = Write at most { $limit } characters for the admission note. { length-note }
plain-why-charter-role-text-length = A role needs a name, and its { $what } can have at most { $limit } characters. { length-note }
plain-why-group-name-length = Write 1 to { $limit } characters for the { $what }. { length-note }
plain-why-document-text-length = { plain-why-group-name-length }
plain-why-proposal-text-too-long = Write at most { $limit } characters for the { $what }. { length-note }
plain-why-ballot-reason-too-long = Write at most { $limit } characters for the reason. { length-note }
plain-why-role-reason-length = Write 1 to { $limit } characters for the reason. { length-note }
plain-why-review-concern-length = Write 1 to { $limit } characters for a concern or an answer. { length-note }
plain-why-box-statement = Write at most { $limit } characters for the statement. { length-note }
plain-detail-reason-too-long = { plain-why-ballot-reason-too-long }
plain-detail-text-too-long = { plain-why-proposal-text-too-long }
plain-detail-text-length = Write 1 to { $limit } characters for { $what }. { length-note }
plain-detail-field-too-long = Write at most { $limit } characters for “{ $what }”. { length-note }
plain-detail-fields-too-long = The texts can have at most { $limit } characters together. { length-note }
plain-detail-search-too-long = Search for at most { $limit } characters. { length-note }
plain-detail-token-name-too-long = Write at most { $limit } characters for the name. { length-note }
plain-detail-alias-too-long = { plain-detail-token-name-too-long }
plain-detail-member-name-length = Write 1 to { $limit } characters for each member's name. { length-note }

## Other things that are too large

plain-why-action-too-many-bytes = This proposal is too large. Shorten it, or split it into several proposals.
plain-detail-draft-too-large = { plain-why-action-too-many-bytes }
plain-detail-event-too-large = This is too large to record. Shorten its texts.
plain-detail-event-data-too-large = { plain-detail-event-too-large }
plain-detail-response-too-large = The answer from { $server } is too large to read.
plain-detail-body-too-large = The limit is { $kilobytes } kB.
plain-detail-archive-too-large = The limit is { $megabytes } MB.
plain-detail-unsigned-files = Your unsigned files can take up at most { $megabytes } MB.
plain-detail-unsigned-texts = Your unsigned texts can take up at most { $megabytes } MB.

## Hashes, keys and signatures of the wrong length

plain-why-proposal-hash-length = A fingerprint has 64 characters, using 0 to 9 and a to f.
plain-why-document-hash-length = { plain-why-proposal-hash-length }
plain-why-invitation-hash-length = { plain-why-proposal-hash-length }
plain-why-content-hash-has-32-bytes = { plain-why-proposal-hash-length }
plain-why-charter-checksum-invalid = { plain-why-proposal-hash-length }
plain-why-wallet-not-an-account = This address isn't a person's wallet. It may belong to a group or a contract.
plain-detail-account-length = { plain-why-wallet-not-an-account }
plain-why-signature-ethereum-length = This signature is incomplete, or comes from a smart account. Sign with an ordinary account.
plain-why-signature-cosmos-length = This signature is incomplete or damaged. Sign again.
plain-why-signature-passkey-malformed = { plain-why-signature-cosmos-length }
plain-why-public-key = { plain-why-signature-cosmos-length }
plain-detail-passkey-signature-malformed = { plain-why-signature-cosmos-length }
plain-detail-idempotency-key-length = This form is damaged. Open the page again, and send it once more.

## The values of `$status` and `$what` in `detail-…` messages

detail-word-on-request = on request
detail-word-by-exchange = by exchange
detail-word-internal = internal
detail-word-active = active
detail-word-proposed = proposed
detail-word-approved = approved
detail-word-waiting = waiting
detail-word-held = held
detail-word-recorded = recorded
detail-word-confirmed = confirmed
detail-word-in-use = in use
detail-word-settled = settled
detail-word-fulfilled = fulfilled
detail-word-resolved = resolved
detail-word-cancelled = cancelled
detail-word-annulled = annulled
detail-word-past-its-deadline = past its deadline
detail-word-the-price = the price
detail-word-a-step = a step
detail-word-a-tranche = a tranche
detail-word-the-sum-of-the-tranches = the sum of the tranches
detail-word-a-requirement = a requirement
detail-word-a-skill = a skill
detail-word-a-choice = a choice
detail-word-an-item-of-the-agenda = an item of the agenda
detail-word-answer = answer
detail-word-description = description
detail-word-members-name = member's name
detail-word-purpose = purpose
detail-word-receipts-name = receipt's name
detail-word-reference = reference
detail-word-statement = statement
detail-word-suppliers-name = supplier's name
detail-word-text-of-the-bank-details = text of the bank details
detail-word-the-comment = the comment
detail-word-the-description = the description
detail-word-the-files-name = the file's name
detail-word-the-link = the link
detail-word-the-place = the place
detail-word-the-question = the question
detail-word-the-reason = the reason
detail-word-the-speakers-name = the speaker's name
detail-word-the-text = the text
detail-word-the-text-of-the-notes = the text of the notes
detail-word-the-title = the title
detail-word-members-with-keys = members with keys
detail-word-invitations = invitations
detail-word-the-number-of-days-to-vote = the number of days to vote
detail-word-the-number-of-days-to-review = the number of days to review
detail-word-the-number-of-invited-partners = the number of invited partners
