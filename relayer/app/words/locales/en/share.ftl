## Switching on shared resources

page-sharing = Share resources
submit-start-sharing = Put to a vote
sharing-ask-to-vote = Ask { $group } to vote
sharing-off = { $group } can lend and borrow vans, rooms and tools. It takes one vote.
sharing-voting = { $group } is voting on whether to take part.
sharing-on = { $group } lends and borrows with its partners.
sharing-what = Lend and borrow vans, rooms and tools, and ask each other for help. { $group } pays a cost only after its own vote, or within the limit that it sets.
sharing-who-sees = Only the partners in its joint ventures see what { $group } offers, and only if they take part too. An owner sees the name of the member who books.
sharing-steward = You will offer the resources of { $group }, and confirm hand-overs. The group can name others later.
sharing-ask-your-group = Ask your group to share resources
sharing-partner-started = { $group } wants to lend and borrow with you
problem-sharing-not-here = Your group can't share resources here. It must be a partner itself, in a joint venture for which this site keeps shared resources.
problem-sharing-no-currency = Shared resources have prices in a currency. Your group keeps no books, and this site's coins don't stand for a currency.
problem-sharing-no-partners = Shared resources are for the partners in a joint venture, and none of your groups is one.

## Finding a shared resource

share-search = What do you need?
share-categories = Categories
share-all-categories = All
share-other-type = Other
share-more-filters = More filters
share-clear-search = Clear search
share-no-resources = Nobody has offered anything yet.
share-free-now = Available now
share-free-at = Available { $time }
share-not-free = Not available soon
share-guest = Only members can book. Ask a steward of your cooperative to make you a member.
share-needs-you = Needs you
share-see-all = See all
share-your-bookings = Your bookings
share-all-bookings = All bookings
share-help-title = Can't find what you need?
share-help-text = Ask the other cooperatives to lend a hand, a tool or some money.
share-todo-open = Open
share-todo-accept-help = Help has been offered
share-todo-offer-help = Can you help?
share-todo-vote = Start your cooperative's vote
share-todo-pay = Put the payment to a vote
share-todo-dispute = Resolve a dispute
share-todo-booking = Confirm the booking
share-todo-hand-over = Confirm the handover
share-todo-return = Confirm the return
share-todo-exchange = Confirm the next step
share-todo-work = Confirm this work

## A resource's calendar

share-period = { $start } to { $end }
share-choose-start = Choose a start time.
share-skip-calendar = Skip the calendar
share-all-hours = Show all 24 hours
share-closed-week = Closed this week.
share-hour-bookable = Available
share-hour-chosen = Your choice
share-hour-free = Free, but you can't book it
share-hour-own = Yours
share-hour-taken = Booked
share-hour-closed = Unavailable

## Booking

share-book-title = Book it
share-no-time = There is no free time this week. Try another week, or join the waiting list under More options.
share-length = Duration
share-limit = You can book up to { $limit } without a vote, including any deposit.
share-series = { $count } × { $length }
share-covered = Covered by your exchange
share-requirements = By booking, you confirm that you meet these requirements:
share-charged = { $name } pays { $amount }.
share-owner-sees-name = { $name } will see your name.
share-owner-pays-nothing = { $name } is the owner, and pays nothing.
share-will-wait = You will join the waiting list.
share-will-hold = The time is held for up to a day, until you confirm.
share-will-confirm = The booking must be confirmed by { $names }.
share-deposit = Damage can be charged up to { $amount }.
share-cancel-free = Free to cancel.
share-cancel-until = Free to cancel until { $time }. After that, cancelling costs { $percent }%.
share-cancel-fee = Cancelling costs { $percent }%.
share-cancel-for-fee = Cancel for a fee of { $amount }
submit-update-price = Update price

## Bookings and other agreements

share-booked = Booking confirmed
share-held = Waiting for { $names } to confirm
share-waiting = On the waiting list
share-add-to-calendar = Add to calendar
share-contact = Contact
share-ask-for = Ask for
share-where = Location
share-history = History
share-next-step = Next step
share-pays = Pays { $amount }
share-payment = { $amount } from { $from } to { $to }
share-cost-and-more = { $title }, and { $count } more
share-pay-together = Put { $count } costs to one vote: { $amount } to { $to }
share-being-paid = being paid
share-transfer-awaited = { $from } has approved { $amount }. It is paid once { $to } has confirmed the bank transfer.
share-open-books = Open the books
share-days-lost = These days have been reserved for somebody else. Withdraw this exchange, and propose other days.
share-verify = Verify: hashes and proofs
share-search-list = Search by name
share-no-match = Nothing matches your search.
share-new-mutual_aid = New request
share-new-labor = New entry
share-new-investment = New investment

## Money

money-request = Request a payment
money-add = Add money
money-available = Available to spend
money-unpaid-about = The balance already leaves this out.
money-other-balances = Other balances
money-pending = Awaiting approval or payment
money-budgets = Budgets
money-left = { $left } left of { $whole }
money-left-until = { $left } left of { $whole }, until { $day }
money-ledger = Ledger
money-search = Search by name, reason or amount
money-no-payments = No money has come in or gone out yet.
money-outside = Outside account
money-unknown = Unknown account
money-balance-after = Balance { $amount }
money-verify = Verify: addresses, blocks and hashes

## Roles

roles-add = Propose a role
roles-change = Change this role
roles-none = This group has no roles yet. A role, such as treasurer, gives a member a job and can come with a budget.
roles-vacancies = { $count ->
        [one] 1 vacancy
       *[other] { $count } vacancies
    }
roles-since = Since { $day }
roles-until = Until { $day }
roles-left = { $amount } left to spend
roles-nominated = Nominated
roles-nominated-by = Nominated by { $name }. Members can object until { $time }.
roles-objection = Objection by { $name }
roles-rules = How this role works
turn-waits = Turns start once more members have joined
turn-has-come = Your turn as { $role } has come
turn-begins = Your turn as { $role } begins on { $at }, after { $name }
term-ends = { $places ->
        [one] { $name } is { $role } until { $at }. The role is vacant from then, unless the group fills it
       *[other] The term of { $name } ({ $role }) ends on { $at }. That place is vacant from then, unless the group fills it
    }
term-ends-next = { $places ->
        [one] { $name } is { $role } until { $at }. { $next } is next in turn
       *[other] The term of { $name } ({ $role }) ends on { $at }. { $next } is next in turn
    }
term-vacant = { $places ->
        [one] { $name } is no longer { $role }, and the role is vacant
       *[other] { $name } has left office ({ $role }), and that place is vacant
    }
term-vacant-next = { $places ->
        [one] { $name } is no longer { $role }, and the role is vacant. { $next } has yet to take over
       *[other] { $name } has left office ({ $role }), and that place is vacant. { $next } has yet to take over
    }

## Oversight

oversight-nothing-open = There is nothing to review right now.
oversight-past = Past reviews
oversight-until = Review ends { $time }
oversight-answered = Answered
oversight-unanswered = Not answered yet
oversight-concerns = { $count ->
        [0] no concerns
        [one] 1 concern
       *[other] { $count } concerns
    }
fault-hours-need-days = Choose the days on which these hours apply.
share-acting-for = You act for { $name }.

## Sharing as part of a venture's terms, and the limit for paying

sharing-tick = Share resources
sharing-tick-about = Lend each other vans, rooms and tools. Each group's vote to join covers this too.
sharing-limit = Most that a booking can cost without a vote ({ $currency })
sharing-tick-paying = Treasurers can also pay up to this amount every 30 days without a vote
sharing-terms-no-limit = The groups lend each other resources. Every booking and every payment needs a vote.
sharing-terms-booking = The groups lend each other resources. A member can book up to { $limit } without a vote, and paying needs one. A group that already shares keeps its limits.
sharing-terms-paying = The groups lend each other resources. Without a vote, a member can book up to { $limit }, and a treasurer can pay partners up to { $limit } every 30 days. A group keeps any limit that it already has.
sharing-terms-other-site = The groups won't share resources, because that works only on one site.
sharing-terms-remote-newcomer = The new partner won't share resources, because that works only on one site.
sharing-left-out = This group can't decide all of the terms for sharing here. Only those that are listed as this proposal's effects apply.
problem-plan-cannot-share = These terms can't include sharing resources. That needs books in your group, and a site on which any joint venture can share.
page-payment-limit = Limit for paying shared costs
submit-payment-limit = Put to a vote
field-paying-limit = Most that the treasurer can pay partners every 30 days without a vote
hint-paying-limit = While there is no treasurer, any voting member can pay. Leave empty to vote on every payment.
payment-limit-none = Every payment for a shared resource needs a vote.
payment-limit-now = The treasurer can pay partners up to { $amount } every { $time } without a vote. { $left } is left.
payment-limit-title = Pay shared costs of up to { $amount } every 30 days without a vote
payment-limit-end-title = Vote on every shared cost
do-set-payment-limit = let the treasurer, or any voting member while there is none, pay the group's partners up to { $amount } every { $time } without a vote
do-end-payment-limit = end the limit for paying shared costs, so that each needs a vote
problem-no-payment-limit = This group votes on every payment. A limit needs books of its own, no oversight group, and the current version of Folkmoot.
problem-not-within-limit = You can't approve this payment. It may have been paid already, or need a vote.
submit-pay-within-limit = Approve the payment
share-todo-approve = Approve the payment, which needs no vote
share-within-limit = The treasurer can approve this without a vote
books-shared-cost = Shared cost, within the limit
update-shared-cost = A payment of { $amount } to { $group } was approved within the limit for shared costs
