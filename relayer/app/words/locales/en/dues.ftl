## Standing dues

dues-not-set = The treasurer hasn't set any dues.
submit-set-dues = Set the dues
dues-change = Change the dues
dues-saved = The dues are set. Members who owe anything are reminded.
field-dues-amount = Amount for each member
hint-dues-amount = 0 ends the dues.
field-dues-every = How often?
dues-every-month = Every month
dues-every-quarter = Every three months
dues-every-year = Every year
field-dues-from = First due on
field-dues-bank = The group's bank details
field-dues-who = Who pays (optional)
hint-dues-who = Otherwise all members do.
dues-voters-only = Only voting members
fault-dues-day = The first day is { $day }, and must be a date in the years { $first } to { $last }.
fault-dues-changes = The dues can be changed at most { $limit } times.
dues-rate-none = No dues are charged from { $day }.
dues-set-by = { $name } set this on { $day }.
dues-you-owe = You owe { $amount }
dues-up-to-date = You owe nothing
dues-next = The next dues will be charged on { $day }.
dues-next-invited = The next period of dues starts on { $day }. A member who joins during a period owes the dues for all of it.
dues-pay-to = Pay to
copy-detail = Copy
col-dues-reference = Reference
dues-reference-about = Put this reference on every transfer, so that it is credited to you. A payment appears here once the treasurer has recorded it.
dues-arrears = { $paid } of { $all } members are up to date. { $total } is outstanding.
table-arrears = Who is behind
dues-compare = Check another amount or period
need-pay-dues = Pay your dues
problem-officers-only = Only the group's officers can see this.
problem-archive-shows-dues = The archive shows who has paid their dues, so only an officer can download it. Appoint a secretary to move the group.

## Rates

dues-every-week = Every week
dues-every-two-weeks = Every two weeks
dues-every-four-weeks = Every four weeks
dues-every-half-year = Every six months
dues-groups-too = Member groups too
hint-dues-from = If a period is running on this day, the rest of it is credited. A day in the past corrects the charges since then, which may need a second member.
dues-per = { $every ->
    [week] a week
    [two-weeks] every two weeks
    [four-weeks] every four weeks
    [month] a month
    [quarter] every three months
    [half-year] every six months
   *[year] a year
    }
dues-rate = Each member pays { $amount } { $every }, from { $day }.
dues-rate-voters = Each voting member pays { $amount } { $every }, from { $day }.
dues-rate-groups = So do member groups.
dues-rate-own = An individual rate of { $amount } { $every } applies from { $day }.
dues-rate-usual = The usual rate applies again from { $day }.
dues-rate-waiting = This change is waiting for a second member: { $rate }

## Accounts

page-member-account = Member's account
page-member-accounts = All accounts
table-member-accounts = Members and invited people
none-member-accounts = Nobody has that name.
table-dues-lines = Charges and payments
none-dues-lines = Nothing has been charged or paid.
dues-officers-only = Only officers see who is behind.
dues-account-hidden = Only the member and the officers can see this account. You can ask for a correction, which a second member must confirm.
dues-owes = { $name } owes { $amount }
dues-owes-nothing = { $name } owes nothing
dues-in-advance = { $amount } is paid in advance.
dues-unconfirmed = A payment of { $amount } is waiting for confirmation.
dues-how-to-pay = How to pay
dues-see-account = See charges and payments
dues-name-former = { $name } (has left)
dues-name-invited = { $name } (invited)
dues-name-unknown = An invited person
dues-line-charge = Dues from { $first } to { $last }
dues-line-changed = Correction of the dues from { $first } to { $last }
dues-line-overlap = Credit for the time from { $day }, which has a new rate
dues-line-added = { $fund ->
    [capital] Share capital brought forward
   *[dues] Arrears
    }
dues-line-lowered = Reduction
dues-line-payment = Payment
dues-line-returned = Returned payment
dues-line-repaid = Repayment, approved by a decision
dues-line-credited = Credit from a payment of { $day }
dues-line-moved = Moved out of the payment of { $day }
dues-line-return-added = Payment that was returned on { $day }
dues-line-return-moved = Correction of the payment that was returned on { $day }
need-pay-group-dues = Arrange the payment of your group's dues
dues-payment-approved = Your group has already approved a payment, so check it before you pay again. This reminder stays until { $group } has recorded the full amount.
update-account-corrected = Your account has been corrected
dues-on-leaving = Leaving doesn't settle your account. Dues stay owed, and the group decides when to repay share capital.
update-account-open = You have left, and your account still has a balance
problem-no-such-account = The group has no such account.

## Corrections

submit-change-charge = Change or waive a charge
submit-change-all-charges = Correct a period for everybody
submit-change-balance = Add or take off an amount
submit-own-rate = Set an individual rate
submit-usual-rate = Return to the usual rate
submit-opening-arrears = Add arrears
submit-confirm-correction = Confirm
submit-discard-correction = Discard
field-correction-reason = Reason
hint-correction-reason = The members whom it concerns see this.
field-dues-period = Period
field-charge-amount = The right amount
hint-charge-amount = 0 waives the charge.
field-own-amount = Amount for each period
hint-own-amount = With 0, this member pays nothing.
field-balance-change = What changes?
balance-change-arrears = The member owes more
balance-change-waiver = The member owes less
balance-change-more-capital = The member has more share capital
balance-change-less-capital = The member has less share capital
field-dues-parts = Dues, by member
hint-dues-parts = Write a line such as “Jo Example: 120” for each member, or paste two columns from a spreadsheet.
correction-saved = The correction is saved.
correction-discarded = Discarded. No account has changed.
correction-waits = This counts once a second member has confirmed it under Dues.
dues-correction-waiting = A correction of this account is waiting for a second member.
dues-obligation = { $amount } of dues from { $payer } to { $payee }
problem-dues-need-entry = To add a payment of dues, record it as income. To lower the dues, correct the member's account.
correction-by = A correction by { $name } needs a second member
correction-prepared = Some months were charged twice
correction-a-member = A member
correction-everybody = Everybody
correction-add = { $name }: add { $amount } of { $fund ->
    [capital] share capital
   *[dues] arrears
    }.
correction-lower = { $name }: take { $amount } off the { $fund ->
    [capital] share capital
   *[dues] debt
    }.
correction-debt-rises = The debt rises by { $amount } for { $names }.
correction-debt-falls = The debt falls by { $amount } for { $names }.
correction-debt-stays = Nobody's debt changes today.
correction-others = { $count ->
    [one] { $count } other member
   *[other] { $count } other members
    }
correction-charge = The charge for the period from { $day } becomes { $amount }.
correction-overlap = The period from { $first } is credited from { $day } on, when a new rate began.
correction-credit = A payment of { $amount } counts as { $before }. It will count as { $after }.
correction-return = A returned payment of { $amount } counts as { $before }. It will count as { $after }.
need-confirm-correction = Check a correction of members' accounts
dues-count-corrections = { $count ->
    [one] { $count } correction
   *[other] { $count } corrections
    }
update-correction-discarded = Your correction of an account was not applied
problem-accounts-changed = The accounts have just changed. Check whether your correction is still needed, and then send it again.
problem-correction-needs-another = Another member must confirm this correction.
fault-corrections-waiting = { $limit } corrections are waiting, which is the limit. Have some confirmed, or discard them.
fault-no-charge = No charge begins on { $day }.
fault-account-row = Write a name, a colon and an amount.
fault-account-unknown = No member or invited person is called { $name }.
fault-account-namesakes = Several accounts match { $name }. Write one of their numbers instead: { $numbers }.

## Crediting payments

page-member-payments = Payments received
page-member-payment = Split or move a payment
page-payments-to-review = Whose payments are these?
need-review-payments = Say whose payments these are
dues-count-payments = { $count ->
    [one] { $count } payment needs an answer
   *[other] { $count } payments need an answer
    }
dues-no-payments = There are no such payments.
dues-older-payments = Older payments
dues-part = { $amount } of { $fund ->
    [capital] share capital
   *[dues] dues
    } from { $name }
dues-part-none = nobody's dues
dues-count-as = Count as { $parts }
dues-accept-all = Choose the first answer for all of these
dues-ask-whose = It has no reference. Is it somebody's dues?
dues-ask-references = It has several references. How is it split?
dues-ask-returned = Is this a returned payment? The member then owes it again.
dues-ask-early = It was paid before the dues began. Does it count towards them?
dues-ask-name-alone = It was credited by name alone. Is it really dues?
dues-split-about = Say whose the payment is. Whatever you leave over is credited to nobody. The group's balance doesn't change.
submit-split-payment = Save
dues-charge-hidden = Only officers see the details
statement-credit-to = Credit to { $name }
statement-returned-to = may be a returned payment of { $name }
fault-parts-total = The parts add up to { $total }, but the payment is only { $amount }.
problem-no-such-payment = The books have no such payment. It may have been reversed.

## Share capital

page-capital = Share capital
col-capital = Share capital
table-capital = Register of shares
table-capital-lines = Share capital
capital-held = The share capital is { $amount }.
capital-about = The group can spend its share capital, and decides when to repay it.
capital-how = When a member pays for a share, record the money as income. Then change that payment to share capital.
capital-officers-only = Only officers see other members' shares.
field-capital-parts = Share capital, by member
hint-capital-parts = Write a line such as “Jo Example: 500” for each member. This moves no money.
submit-opening-capital = Add shares that were paid earlier
submit-repay-capital = Propose to repay share capital
submit-repay-dues = Propose to repay the excess
capital-title-repay = Repay share capital
dues-title-repay = Repay overpaid dues
fault-capital-negative = { $member } has less than { $amount } of share capital.
fault-repayment-limit = The amount is { $amount }, and at most { $limit } is left to repay, counting open proposals.
problem-repayment-needs-decision = Only a decision can repay share capital, or change a repayment.
stakes-switch = Members' own money
stakes-switch-about = Members can also put in money that stays their own. The group can spend only what they commit to it, and they can take back the rest at any time.
submit-stakes-on = Switch this on
submit-stakes-off = Switch this off
