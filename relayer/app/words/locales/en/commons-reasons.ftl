## Permissions

why-commons-only-server-records-this-once = only the server can record this event, once it has the required decisions or confirmations
why-commons-guest-become-member-on-page = { $wallet } is a guest; become a member on the Profile page or with `folkmoot coop enrol`
why-commons-permission-needs-one-of-roles = the permission { $permission } needs one of the roles { $roles }, and { $wallet } has none of them
why-commons-has-no-seat-in-registered = { $wallet } has no seat in a registered cooperative of this server

## Mutual aid

why-commons-help-offered-by-others-than = { $cooperative } can't offer help on its own request
why-commons-has-made-no-offer = { $name } has made no offer
why-commons-money-for-has-not-been = the money for { $title } has not been paid yet

## Bookings

why-commons-shares-needs-at-least-one = shares needs at least one entry, each with a weight of 1 or more
why-commons-shares-names-cooperative-twice = shares names { $name } twice
why-commons-period-more-than-days-ahead = the period { $period } is more than { $max_days_ahead } days ahead
why-commons-period-past = the period { $period } is in the past; it is now { $now }
why-commons-series-exceeds-mandate = the series exceeds a mandate with the booking { $period }; up to that date, { $reason }
why-commons-search-without-words = the search { $text } has no letters or digits
why-commons-not-offered-but-open = { $name } is not available for the whole period { $period }; it is open { $open }
why-commons-not-offered-all-time = { $name } is not available for the whole period { $period }
why-commons-say-that-you-meet-what = confirm that you meet the requirements for { $name }: { $requirements }
why-commons-internal-so-no-other-cooperative = { $name } is internal, so no other cooperative can share its cost
why-commons-booked-only-under-exchange-propose = { $name } can only be booked under an exchange; propose one
why-commons-price = the price
why-commons-exchange-must-be-approved = exchange { $id } is { $status }, and must be approved
why-commons-exchange-about-another-resource-or = exchange { $id } is about another resource or between other cooperatives
why-commons-exchange-does-not-cover-time = exchange { $id } does not cover the time { $period }
why-commons-booked-choose-another-time-or = { $title } is booked { $booked }; choose another time, or join the waiting list
why-commons-damage-deposit-raise-dispute-for = the damage of { $damage } exceeds the deposit of { $deposit }; raise a dispute to claim more

## Overlaps and changes to resources

why-commons-reserved = { $title } is reserved { $period }; choose another time, or book under the exchange that reserves it
why-commons-reserved-for-others = { $title } is reserved { $period }; choose another time
why-commons-reserved-not-approved = { $title } is reserved { $period } for exchange { $id }, which is not approved; these days can't be booked until it is approved or withdrawn
why-commons-change-affects-bookings = this change to { $name } affects { $count } of its bookings and exchanges, starting with { $ids }; { $remedy }
why-commons-end-approved-exchange = exchange { $id } is approved, and ends after { $last } or when both cooperatives confirm its last step; to end it sooner, raise a dispute on its page or with `folkmoot exchange dispute { $exchange } REASON`, then propose a resolution that ends the dealing, which both cooperatives must approve
why-commons-end-undated-exchange = exchange { $id } is approved and doesn't expire; both cooperatives must first confirm its last step, or you can raise a dispute on its page or with `folkmoot exchange dispute { $exchange } REASON` and then withdraw the resource
why-commons-end-proposed-exchange = first withdraw the proposed exchange on its page or with `folkmoot exchange withdraw { $id }`
why-commons-end-booking = first cancel the booking on its page or with `folkmoot booking cancel { $id }`, which costs the booker nothing

## Cooperatives

why-commons-server-must-be-origin-such = server is { $server }, and must be an origin such as https://commons.example.coop
why-commons-stewards-empty-needs-at-least = stewards is empty, and needs at least one seat
why-commons-domain-must-be-in-lower = domain is { $domain }, and must be in lower case like bakery.coop
why-commons-units-per-cent-0-must = units_per_cent is 0, and must be 1 or more
why-commons-group-takes-part-already-as = group { $group } has already joined as { $name }
why-commons-domain-that-of = the domain { $domain } is already used by { $name }
why-commons-no-such-decision-of-cooperative = there is no such decision of cooperative { $id }

## Commands

why-commons-damage-was-named = damage of { $named } was reported; enter the same amount to agree, or a different amount, which may be 0
why-commons-somebody-waiting-for = somebody is waiting for { $title } { $period }
why-commons-somebody-waiting-for-from-to = somebody is waiting for { $title } from { $start } to { $end }
why-commons-waiting-list-full-has-places = the waiting list is full: it has { $max_list } places
why-commons-waits-until-dispute-resolved = { $title } is suspended until dispute { $dispute } is resolved
why-commons-rules-give-event-other-participants = the rules give event { $event } other participants, proofs or another amount
why-commons-has-version-not = { $id } has version { $version }, not { $expected }
why-commons-only-server-of-records = only the server of { $cooperative } can record { $fact }
why-commons-only-member-asks-for = only a member can submit { $fact }
why-commons-lacks-decision-of-cooperative = { $fact } needs a decision by cooperative { $lacking }
why-commons-id-does-not-follow-from = the id { $event_id } does not match the actor and the idempotency key
why-commons-time-not-in-years-2000 = the time { $now } is not in the years 2000 to 9999
why-commons-evidence-has-null-character = evidence has a null character
why-commons-creates-nothing-so-needs-aggregate = { $fact } creates nothing, so it needs an aggregate_id
why-commons-hold-on-has-lapsed = the hold on { $title } has expired

## Disputes

why-commons-agreement-empty = agreement is empty
why-commons-difference-that-server-has-found = a dispute raised by a server can't be withdrawn; propose a resolution instead
why-commons-no-resolved-dispute = there is no resolved dispute { $id }
why-commons-dispute-does-not-annul = dispute { $dispute } does not annul { $id }
why-commons-version-events-are-1-to = version is { $version }, and must be between 1 and { $last }
why-commons-only-labour-has-minutes = minutes can only be corrected on a labour record

## Exchanges

why-commons-exchange-between-two-cooperatives-on = an exchange is between two cooperatives, and { $cooperative } is on both sides
why-commons-belongs-to-not-to = { $resource } belongs to { $owner }, not to { $giver }
why-commons-end-date-before-start-date = end_date { $end_date } is before start_date { $start_date }
why-commons-exchange-too-long = an exchange can last at most { $most } days, but { $first } to { $last } is { $days } days
why-commons-exchange-past = end_date { $last } is in the past; today is { $today } in { $zone }
why-commons-exchange-too-far-ahead = start_date { $first } is more than { $most } days ahead
why-commons-step = a step
why-commons-next-step-not = the next step is { $next }, not { $step }

## Investments

why-commons-tranche = a tranche
why-commons-sum-of-tranches = the sum of the tranches
why-commons-tranches-add-up-to-nothing = the tranches must add up to more than 0

## Labour

why-commons-date-which-still-to-come = date is { $date }, which is in the future
why-commons-date-too-early = date is { $date }, which is before the year { $year }
why-commons-minutes-must-be-between-1 = minutes is { $minutes }, and must be between 1 and { $max_minutes }
why-commons-only-whoever-did-work-says = only the member who did the work can correct its minutes
why-commons-your-own-work-somebody-else = { $title } is your own work; another member must confirm it

## Error codes

why-commons-none-of = { $word } is not one of { $known }

## Members

why-commons-role-cant-be-given-only = the role { $role } can't be assigned; choose member or coordinator

## Money

why-commons-no-currency-of-iso-4217 = { $code } is not an ISO 4217 currency code, such as EUR
why-commons-at-most-are-allowed = { $what } is { $amount }, which exceeds the limit of { $most }
why-commons-only-correction-may-be-negative = { $what } is { $amount }; only a correction may be negative
why-commons-must-be-in = { $what } is { $amount }, and must be in { $taken }
why-commons-no-amount-such-as-12 = { $text } is not an amount such as 12.50EUR
why-commons-has-more-than-decimals-of = { $text } has more than the { $decimals } decimal places that { $currency } allows

## Motions

why-commons-cooperative-has-not-adopted = cooperative { $decider } has not adopted { $document }
why-commons-cooperative-adopted-hash-terms-have = cooperative { $decider } adopted the hash { $adopted }, but the hash of the terms is { $expected }

## Resources

why-commons-must-be-between = { $what } is { $degrees }, and must be between -{ $most } and { $most }
why-commons-requirement = a requirement
why-commons-availability-schedule-has-rules-at = availability_schedule has { $rules } rules, at most { $max_rules } are allowed
why-commons-photo-no-sha-256-of = the photo { $photo } is not a SHA-256 hash of 64 hex digits
why-commons-fee-percent-at-most-100 = fee_percent is { $percent }, which exceeds the limit of 100
why-commons-access-model-cant-go-from = access_model can't change from { $old } to { $new }; withdraw the resource and register it again
why-commons-word-on-request = on_request
why-commons-word-by-exchange = by_exchange
why-commons-word-internal = internal

## Schedules

why-commons-period-does-not-end-after = the period { $period } does not end after its start
why-commons-period-does-not-start-in = the period { $period } does not start in the years { $first } to { $last }
why-commons-period-longer-than-days = the period { $period } is longer than { $max_days } days
why-commons-period-not-in-whole-seconds = the period { $period } is not in whole seconds
why-commons-from-to = from { $start } to { $end }
why-commons-series-has-more-than-dates = the series { $rule } has more than { $max_list } dates; end it with COUNT or UNTIL
why-commons-series-count-too-high = COUNT is { $count }, and a series has at most { $max_list } dates; lower COUNT, and book the later dates as another series
why-commons-series-until-too-late = the series { $rule } has more than { $max_list } dates; set UNTIL to { $last } or earlier, and book the later dates as another series
why-commons-rule-has-no-date = the rule { $rule } has no date
why-commons-rule-cant-be-used = the rule { $rule } can't be used: { $error }
why-commons-rule-not-in-ascii = the rule { $rule } is not in ASCII
why-commons-rule-line-unsupported = { $name } is not supported in a rule; use RRULE, DTSTART, DTEND and EXDATE
why-commons-rule-needs-one-rrule = a rule needs exactly one RRULE, and this has { $count }
why-commons-rule-numbered-day = a numbered day in BYDAY, such as 2TU, needs FREQ=MONTHLY or FREQ=YEARLY
why-commons-rule-start-differs = { $name } is { $given } in { $zone }, and the first period has { $own }; make them agree
why-commons-rule-exdate-misses = EXDATE { $value } excludes nothing, because each period starts at { $start } in { $zone }
why-commons-rule-time-unreadable = { $name } has { $value }, and needs a date or time such as 20270331 or 20270331T170000, with a Z for UTC
why-commons-rule-day-unreadable = BYDAY has { $value }, and needs a list such as MO,TU,WE or 2TU,-1FR
why-commons-rule-too-frequent = FREQ is { $frequency }, and must be DAILY, WEEKLY, MONTHLY or YEARLY; give one rule for each time of day
why-commons-rule-time-differs = { $part } is { $given }, and must be { $own } because the first period starts at { $start } in { $zone }; remove it or change the start, and give one rule for each time of day
why-commons-no-time-zone-such-as = { $name } is not a time zone such as Europe/Madrid

## Search

why-commons-free-from-free-until-go = free_from and free_until must be given together
why-commons-latitude-longitude-within-km-go = latitude, longitude and within_km must be given together; add { $missing }
why-commons-max-cost-unreadable = max_cost can't be read: { $reason }
why-commons-max-cost-negative = max_cost is { $amount }, and must be 0 or more
why-commons-q-has-bytes-at-most = q has { $bytes } bytes, at most { $max_name } are allowed
why-commons-search-too-slow = the search takes more than { $most } steps; choose a shorter time, a type, an owner or a place

## Lookups

why-commons-no-longer-offered = { $title } is no longer offered
why-commons-no = there is no { $what } { $id }
why-commons-no-registered-cooperative = there is no registered cooperative { $id }
why-commons-no-aggregate = there is no aggregate { $id }
why-commons-no-exchange = there is no exchange { $id }

## Limits and steps

why-commons-for-to-say-not-for = this step can only be taken by { $sides }, not by { $cooperative }
why-commons-for-or-to-say-not = this step can only be taken by { $first } or { $second }, not by { $cooperative }
why-commons-not-its-next-step = { $title } is { $status }, so this step is not possible now
why-commons-decides-each-dealing-by-vote = { $name } requires a vote on every agreement; propose an exchange
why-commons-may-cost-its-members-may = this could cost { $name } { $most }, but its members can commit only { $mandate } without a vote; propose an exchange
why-commons-empty = { $what } is empty
why-commons-has-bytes-at-most-are = { $what } has { $bytes } bytes, at most { $limit } are allowed
why-commons-not-one-line-of-visible = { $what } is not one line of visible text
why-commons-texts-have-bytes-together-at = the text fields total { $bytes } bytes, which exceeds the limit of { $max_fact }
why-commons-has-control-character-or-direction = { $what } has a control character or a direction mark
why-commons-has-entries-at-most-are = { $what } has { $entries } entries, at most { $max_list } are allowed

## Requests

why-commons-email-no-address-such-as = email must be an address such as ana@bakery.coop
why-commons-skill = a skill

## Statuses

why-commons-word-active = active
why-commons-word-proposed = proposed
why-commons-word-approved = approved
why-commons-word-waiting = waiting
why-commons-word-held = held
why-commons-word-recorded = recorded
why-commons-word-confirmed = confirmed
why-commons-word-in-use = in_use
why-commons-word-settled = settled
why-commons-word-fulfilled = fulfilled
why-commons-word-resolved = resolved
why-commons-word-cancelled = cancelled
why-commons-word-annulled = annulled

## Event store

why-commons-servers-writer-has-stopped = the server's writer has stopped
why-commons-this-idempotency-key-made-event = this idempotency key was already used for a different request, which created event { $event }

## Proofs on chain

why-commons-servers-node-does-not-answer = the server's node is not responding; try again soon
why-commons-seal-of-group-broken = the signature of group { $group } is invalid: { $error }
why-commons-this-server-has-no-account = this server has no account for group { $group }
why-commons-charter-of-group-does-not = the charter of group { $group } does not name this server's account { $account }
why-commons-no-account-of-group = { $account } is not an account of group { $group }
why-commons-waits-for-no-decision-of = { $title } is not waiting for a decision by cooperative { $name }
why-commons-proposal-about-this-already = proposal { $proposal } already covers this, and is { $status }
why-commons-no-cooperative = there is no cooperative { $cooperative }

## Eligibility

why-commons-mandate-lost = the chain no longer has the mandate of { $name }, which must decide its arrangements again; or propose an exchange

## Batches and idempotency keys

why-commons-batch-has-1-to-commands = a batch must have 1 to { $max_batch } commands, not { $found }
why-commons-commands-of-batch-must-be = the commands of a batch must be for one server
why-commons-has-no-seat-in-group = { $wallet } has no seat in group { $group }, or this server does not serve that group
why-commons-group-has-not-taken-seat = group { $group } has not taken a seat in the network { $network }
why-commons-denom-which-no-coin-can = denom is { $denom }, which is not a valid denomination
why-commons-batch-has-at-most-bookings = a batch can have at most { $max_list } bookings, not { $dear }
why-commons-no-event-was-written-try = no event was written; try again with the same key
why-commons-idempotency-key-has-1-to = an idempotency key must have 1 to { $limit } bytes, not { $bytes }

## Database

why-commons-servers-database-cant-be-used = the server's database is unavailable; try again with the same key

## Requests to other servers

why-commons-has-taken-but-its-feed = { $server } accepted the command, but its feed does not show it yet; try again with the same key
why-commons-server-cant-be-reached-just = the server { $server } can't be reached just now ({ $error }); try again with the same key
why-commons-server-not-reached-by-https = the server { $server } must use HTTPS and be on the public internet
why-commons-server-answers-with-more-than = the response from the server { $server } exceeds the limit of { $max_answer } bytes
why-commons-no-group-of-network-has = no group in the network { $network } has signed this request

## Requests from other servers

why-commons-request-for-this = the request is addressed to { $server }, but this server is { $origin }
why-commons-requests-time-s-off-at = the request's time differs from this server's by { $skew } seconds, and the limit is { $max_skew }
why-commons-command-not-of-member-of = command { $id } is not from a member of the cooperative that signed it, or this server does not know that cooperative yet
why-commons-what-command-about-not-written = command { $id } is for a record that this server does not manage

## Governance

why-commons-payment-has-its-terms-as = a payment proposal can't have a description, because its terms are used as the text
why-commons-proposal-needs-title-or-aggregate = a proposal needs a title or an aggregate_id

## Server

why-commons-server-still-reading-chain-try = the server is still reading the chain; try again soon

## Sign-in

why-commons-has-no-seat-in-cooperative = { $wallet } has no seat in cooperative { $cooperative }
why-commons-has-no-seat-in-group-of = { $wallet } is not a member of any group in this server's network
why-commons-sign-in-first-send-access = sign in first, and send the access token as `Authorization: Bearer …`
why-commons-challenge-not-this-servers-or = the challenge was not issued by this server, or is more than { $seconds } seconds old

## OpenID providers

why-commons-this-account-bound-to-no = this account is not linked to a seat; sign in once with your wallet, and send this token as `bind`
why-commons-token-for-seat-in = the token is for { $cooperative }, but the seat is in { $domain }
why-commons-this-server-has-no-identity = this server has no identity provider
why-commons-token-of-not-good = the token from { $issuer } is invalid: { $error }
why-commons-token-not-signed-by-key = the token is not signed by a key of { $issuer }
why-commons-identity-provider-cant-be-asked = the request to the identity provider failed: { $error }

## Sessions

why-commons-token-has-expired-or-not = the token has expired, or was not issued by this server; sign in again
why-commons-this-challenge-was-used-before = this challenge has already been used
why-commons-has-signed-in-times-within = { $wallet } has signed in { $max_sessions } times within an hour
why-commons-refresh-token-was-used-twice = a refresh token was used twice, so its session has ended; sign in again

## Member accounts

why-commons-seat-has-ended = the seat has ended
why-commons-another-member-has-this-email = another member has this email address
why-commons-profile-cant-be-encrypted = the profile can't be encrypted
why-commons-no-member = there is no member { $id }
why-commons-member-of-another-cooperative = member { $id } belongs to another cooperative

## Queries

why-commons-no-resource = there is no resource { $id }
why-commons-type-must-be-one-of = type is { $name }, and must be one of { $known }
why-commons-trails-have-more-than-events = the trails have more than { $max_trails } events; ask for them page by page

## Hand-over, payments, departures and accounts

why-commons-too-early = { $title } is booked { $period }, and can't be handed over more than { $hours } hours early
why-commons-handed-over = { $name } says that it has handed { $title } over; confirm that, or raise a dispute
why-commons-nobody-paid = no treasury has paid for { $document }
why-commons-departed = { $name } has left the network
why-commons-not-partners = { $name } and { $other } are not partners in a joint venture
why-commons-no-books-in-currency = { $payer } keeps no books in { $currency }, so it can't pay { $payee }
why-commons-days-lost = { $title } has been reserved for somebody else on these days; withdraw this exchange, and propose other days
why-commons-seal-expired = the command expired at { $until }, and it is now { $now }; send it again
why-commons-terms-changed = the terms of { $title } have changed; review them and book again
why-commons-too-many-to-export = { $found } resources were found, but a download can have at most { $most }; narrow the search
why-commons-unknown-filter = the address has the unknown filter { $name }; remove it, or use one of { $known }
why-commons-parameter-unreadable = the address has { $name }={ $value }; remove it, or set it to { $allowed }
why-commons-resource-id = the ID of a resource
why-commons-csv-or-json = csv or json
why-commons-account-missing = this server lacks the account that your profile is encrypted with; tell its operator, or erase the profile

## Verification, replication and other server errors

why-commons-checkpoint-unknown-signer = a checkpoint is signed by { $account } for { $group }, and the journal has no cooperative's charter that names this account; run folkmoot journal check
why-commons-checkpoint-dismissed-signers = a checkpoint is signed only by accounts that their groups have dismissed; let the server sign with a new one, or give an earlier answer with --against
why-commons-checkpoint-other-log = the checkpoint is not for the log of { $network }
why-commons-checkpoint-missing = the { $events } events of the commons follow the rules, but there is no checkpoint to prove that the log is complete; a running server signs one every minute
why-commons-checkpoint-differs = the { $log } up to event { $event } is not what was signed
why-commons-log-not-as-signed = the log is not what was last signed; run folkmoot journal verify
why-commons-signing-groups-changed = the groups that this server signs for have changed
why-commons-event-against-rules = event { $event } of the commons is against the rules: { $error }
why-commons-event-missing = event { $event } of the commons is missing, or is not the one that was written
why-commons-snapshot-differs = the snapshot of { $id } does not match its events
why-commons-event-unreadable = an event can't be read, and may be of a newer version: { $error }
why-commons-event-too-large = an event has { $bytes } bytes, at most { $limit } are allowed
why-commons-event-ahead-of-node = event { $event } is ahead of the node, which is at block { $height }
why-commons-event-not-sealed = its initiator's cooperative has not sealed it
why-commons-event-in-future = its time is { $seconds } s in the future
why-commons-event-block-missing = the chain had no block { $height } at its time
why-commons-decision-not-on-chain = the chain does not bear out decision { $proposal } of group { $group }
why-commons-no-http-client = no connections to other servers can be made: { $error }
why-commons-nobody-to-dispute = no cooperative is registered here that could raise a dispute: { $error }
why-commons-group-not-read = the commons have not read group { $group } yet
why-commons-network-not-read = the commons have not read the network's group { $group } yet; try again soon
why-commons-joining-not-read = the journal does not show yet that group { $group } has joined the network
why-commons-journal-unreadable = the server's journal can't be read; try again soon
why-commons-journal-shortened = the journal no longer has event { $event }; restart the server after a restore
why-commons-log-shortened = the commons' log no longer has event { $event }; start the server again after a restore
why-commons-database-corrupt = the commons' database holds something that can't be read: { $error }
why-commons-database-failed = the commons' database: { $error }
why-commons-provider-answered = the identity provider answered { $status } { $text }
why-commons-token-without-cooperative = the token has no claim `cooperative`; add it at the provider, or set oidc_client_id
why-commons-token-too-old = the token was issued { $age } seconds ago, and the limit is { $limit }; get a new one
why-commons-batch-too-many-days = the schedules in this batch span more than { $limit } days in total; send smaller batches, or use UNTIL instead of COUNT
why-commons-bad-page-cursor = after is { $cursor }, and must be taken from the Link header of the previous page
why-commons-no-receipt = there is no receipt { $id }
why-commons-unknown-event-type = type is { $name }, and must be one of { $known }; or ask for governance events of the types { $governance }
