## Payments that another site reports

to-check = To check
to-check-about = Another site reports these payments. Check each one with your partners. Once two members have confirmed it, the treasurer can pay it.
check-heading = { $venture } asks us to pay { $amount } to { $payee }
check-why-refund = This is a refund to a former partner, so our group hasn't voted on the amount.
check-why-handover = This hands the joint money to the next account holder, so our group hasn't voted on the amount.
check-why-no-vote = This site has no Yes from our group for this payment. We may have been outvoted, or not have voted in time.
check-why-own-share = The terms made our group the account holder, so our share would stay in our bank account. The other site now names another holder. Check that the partners have agreed to that.
check-why-repeat = Our group's vote has already been used for the same payee and amount. Look at the bank account, so that we don't pay twice.
check-why-not-holder = This site has no record that our group became the account holder.
check-why-disguised = The other site describes this payee both as a group and as somebody else. The bank details may be false.
check-figure = We have recorded { $recorded } for { $venture }, and paid out { $paid }.
check-above = This payment is more than the rest. Check that the joint money in the bank account covers it.
check-confirmed-by = Confirmed by { $names }. A second member must confirm it too.
check-objected-by = Objection from { $names }.
check-agreed-at = Unless the other member objects, it counts as confirmed on { $day }.
submit-confirm-payment = Confirm
submit-object-to-payment = Object
need-check-payment = Check a joint payment
update-payment-confirmed = A payment of { $amount } for { $venture } was confirmed by { $names }

## Bank accounts

page-bank-account = The group's bank account
group-account-about = Members and other groups see this account when they owe the group money.
group-account-rule = A change needs two members' signatures, and then waits { $time }. All members are told. If a voting member objects, the group votes on it.
group-account-none = The group has no bank account here yet. The treasurer can enter it.
group-account-current = Current account
group-account-next = Requested account
group-account-change = Change the account
group-account-entered-by = Entered by { $name }.
group-account-imported = It came from the group's archive.
group-account-approved-by = Approved by { $names }.
group-account-applies = It takes effect on { $day }.
group-account-needs-two = It takes effect { $time } after two members have signed it.
group-account-needs-vote = It takes effect only if the group votes for it. Its code in the proposal is { $code }.
group-account-dues-only = Unconfirmed. Until a second member signs it, this account is shown only for dues.
group-account-unconfirmed = This account is unconfirmed: no second member has signed it yet.
group-account-requested = Another bank account has been requested, but doesn't apply yet.
group-account-changing = This bank account will be replaced on { $day }.
group-account-changed = This bank account is new since { $day }. Check it with the group's treasurer before you first use it.
group-account-unknown = This site has no confirmed bank account for { $group }. Ask its treasurer for the details.
group-account-pay-in = Transfer the money to { $details }, with your name as the reference.
group-account-signing = Sign only if you have checked that this account belongs to the group, for example on a bank statement.
# A vote is recognised by this title, so never reword it.
hint-dues-bank = A second member must sign these. A later change also waits at least 7 days.
submit-enter-account = Continue
submit-sign-account = Review and sign
submit-object-to-account = Object
submit-propose-account = Put it to a vote
submit-apply-account = Apply the decision
submit-withdraw-account = Withdraw the request
need-sign-account = Check and sign the group's bank account
need-settle-account = Withdraw the disputed bank account, or put it to a vote
need-apply-account = Apply the decision on the group's bank account
update-account-set = The group's bank account has been entered
update-account-requested = { $name } has asked to change the group's bank account
update-account-objected = { $name } has objected to a bank account for the group
update-account-changing = The group's bank account changes on { $day }. Check that the new one is right
update-account-changed = The group's bank account has changed
problem-account-held-elsewhere = This group has no bank account of its own here. Open the group that holds its money.
problem-same-bank-account = This is already the group's bank account.
problem-bank-account-changing = Another change of the group's bank account is waiting. It must be withdrawn first.
problem-bank-account-step = You can't take this step for this bank account now. Its page shows what it is waiting for.
request-about-repay-elsewhere = The account holder is on another site, so your name and your saved bank details are sent to the partners' sites with this request.
request-about-member-elsewhere = All partners' members will see the payee's name. The account holder is on another site, and gets a member's bank details only if that member makes the request.
bank-details-needed-now = Add your bank details before you make this request. Details that you add later won't reach the treasurer on the other site.
