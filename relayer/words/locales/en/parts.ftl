## The partners' accounts, and their settlement

table-parts = Each partner's part
col-parts-period = Period
col-parts-partner = Partner
col-parts-ratio = Ratio
col-parts-opening = At the start
col-parts-shares = Shares approved
col-parts-result = Income less costs
col-parts-adjustment = Adjustment
col-parts-part = Part
parts-current = Current
parts-until = Until { $day }
parts-together = Together
parts-about = Money that a partner pays in is added to its own part only. Income and costs are split by the ratio.
parts-about-columns = The amounts in each row add up to the part. An adjustment keeps a part from falling below zero, or keeps reserves in the group. A new period starts when the partners change.
parts-put-in-and-owes = Put in { $amount }, with { $unpaid } still to come
parts-old-rule = This venture runs an earlier version of Folkmoot. Its refunds follow all the money ever paid in, so a partner that pays in later bears earlier costs.
parts-capped = A partner that leaves gets at most what it put in, because this group is overseen or has people among its voters. Only a decision to close shares out the rest.
parts-keeps-reserves = This group started without shares, so it keeps its reserves. A partner that leaves gets at most what it put in. Only closing shares out the rest.
parts-old-partner = The site of { $group } runs an earlier version, and may block this or not list it. If so, their site needs an upgrade, or you can settle outside the site.
parts-refund-changed = Since the upgrade, your group would get back { $after } on leaving, instead of { $before }
parts-would-join = The current partners keep their parts, which come to { $amount }. A new partner shares only in later income and costs.
parts-would-pay-in = The part of { $group } would go from { $before } to { $after }. Its fraction of later income and costs would be { $fraction }.
parts-would-fill-deficit = The first { $amount } would cover earlier costs that the other partners have borne for it.
parts-would-set-off = { $debtor } would no longer have to pay { $amount } of its unpaid share.
parts-would-owe = { $debtor } would owe { $amount } directly to { $creditor }, instead of owing it to the venture.
parts-would-wait = Waiting entries and payments can still change that. The refund waits up to 30 days for an entry, and up to 120 for a payment.
parts-refund-waits = The refund of { $group } from { $venture } is waiting for an entry, a payment or a handover. It is { $amount } so far, and will be final by { $day }.
parts-withheld = { $group } keeps a claim of up to { $amount } if the reserves of { $venture } are shared out.
parts-awaits-holder = The account holder has left. New entries and payments must wait until its refund is final.
parts-entry-of-former = This is in the books of { $venture }. Your group's refund is waiting for it.
parts-entry-too-large = Another amount has been transferred. Wait for the rest, or discard this entry.
parts-share-in-part = { $amount } of the share of { $group } has arrived, and isn't in the joint books yet.
parts-share-bounced = { $amount } of the share of { $group } has gone back, and is still in the joint books.
parts-refund-from-debt = Refund, paid from a debt to the venture
parts-share-assigned = Unpaid share, used for a refund
parts-mark-disputed = This share was marked as paid, but the refund didn't count it. If the money arrived, it is owed back. If it didn't, the payer takes back that line.
parts-claim-heading = A claim of { $payee } to { $amount } from { $payer }
parts-claim-disputed = An entry of { $amount } in { $venture } was left unconfirmed when its partners changed. If that money really moved, this payment shares it fairly.
parts-claim-late = An entry of { $amount } in { $venture } has money from before its partners changed. This payment shares it between the partners of that time.
parts-claim-of-holder = The venture's site hasn't answered since your group left. This is your last known part, which is already in your bank account. Keep the rest for the other partners.
parts-claim-entry = Settlement with { $venture }
parts-title-pay-claim = Pay { $amount } to { $group } for its claim from { $venture }
offer-pay-claim = The claim is right
about-pay-claim = Your members vote on paying it. If it is wrong, mark it as settled and give your reason.
submit-pay-claim = Propose paying it
problem-claim-needs-vote = Your members must first vote to pay this claim.

## Late costs, short handovers and waiting items

parts-waiting-entry = Not confirmed yet: { $entry }.
parts-waiting-payment = Approved, but not final yet: { $amount } for { $title }.
parts-handover-in-part = The venture can spend { $amount } more once the new account holder confirms that it has arrived. The rest stays owed.
parts-cost-heading = A joint cost of { $amount } that { $payer } has paid
parts-cost-of-holder = The refunds from { $venture } didn't count this cost of { $amount }, so it belongs in the account holder's own books. What the other partners owe for it is listed separately. If the bank never paid it, take the line back.
parts-not-cancelled-by-committee = The committee hasn't cancelled this payment, so its money would be counted twice.
problem-late-cost-of-holder = This venture has closed, so only its account holder's treasurer can record a cost. Send the bill to that group.
