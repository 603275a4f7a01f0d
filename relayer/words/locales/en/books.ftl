## The books

page-books = Bookkeeping
table-books = Books
problem-no-books = This group keeps no books here.
books-currency = Currency of your books
wizard-hint-currency = Your money stays in your bank. Folkmoot keeps the books and approves the payments.
wizard-no-books = No books: we hold coins on the chain
books-lead = The money is in the group's bank account. Income counts once a second member has confirmed it.
only-treasurer = The treasurer records income and makes the payments.
download-books = Download for a bookkeeper

## Income

income = Income
reversal = Correction
opening-balance = Opening balance
submit-record-income = Record income
field-income-for = What is it for?
field-payer = Paid by member
hint-payer = It then counts towards their dues.
field-date = Date
field-entries = Details
field-reversed = Income to take back
fault-past-day = Enter today's date or an earlier one.
correct-entry = Correct a mistake
correct-entry-about = Entries are never deleted. Reverse the wrong one, and then record the right one.
submit-reverse = Reverse an entry
to-confirm = To confirm
to-confirm-about = A second member checks each entry against the bank account.
pending-income = { $name } recorded { $amount } of income
pending-reversal = { $name } reversed { $amount } of income
submit-confirm-entry = Confirm entry
submit-discard-entry = Discard entry
need-confirm-entry = Confirm an entry in the books

## Payments

request-about = Once it is approved, the treasurer pays it from the group's bank account.
payee-me = Repay me
payee-member = Pay another member
payee-supplier = Pay a supplier
field-payment-for = What is it for?
hint-payment-for = This is the title that the members vote on.
field-supplier = Supplier's name
field-supplier-bank = Supplier's bank details
field-receipt = Receipt or invoice (optional)
hint-receipt = A photo or PDF of up to 2 MB. Only members can open it.
field-pay-from = Pay without a vote
from-allowance = From the allowance of { $role }: { $left } left
receipt-file = Receipt: { $name }
problem-receipts-of-group = This group has no room for more receipts. Send the request without one.
to-pay = To pay
nothing-to-pay = No approved payment is waiting.
field-bank-reference = Reference of the transfer
hint-bank-reference = Make the transfer first. Marking it as paid can't be undone.
submit-mark-paid = Mark as paid
marked-paid = Marked as paid.
need-pay = Make an approved payment
payment-transfer = Bank transfer
payment-booked = Entered in the books
awaiting-transfer = waiting for transfer
maybe-paid = This transfer may already have been made. The site was restored from a backup of { $day }, and doesn't know what was paid after that. Check the bank account first, and don't pay twice.
payee-is-frozen = This member's account is being recovered. Don't pay until that is settled.

## Bank details

page-bank-details = Your bank details
col-bank-details = Bank details
field-bank-details = Account holder and account number
add-bank-details = Add bank details
bank-details-missing = The treasurer needs your bank details to repay you. You can add them now or later.
bank-details-private = The treasurer sees these when a payment to you is due. While the group has no treasurer, every voting member does.
bank-details-notice = A later change takes effect after { $time }, so that you can cancel one that you didn't make.
bank-details-saved = Your bank details are saved.
bank-details-announced = Your bank details change to { $details } { $at }. If that wasn't you, cancel the change and tell the treasurer.
bank-details-changing = This member's bank details change { $at }. Ask them before you pay.
submit-keep-bank-details = Cancel the change
no-bank-details = No bank details were given. Ask the payee for them.
need-bank-details = Your bank details are changing
problem-frozen = You can't change this while your account is being recovered.

## The bank's statement

bank-statement = Bank statement
no-statement = Import a statement to record its income and to check that the books agree with the bank.
field-statement = Statement
hint-statement = A CSV file from your bank's website. Importing it changes nothing in the books yet.
submit-import-statement = Import statement
bank-agrees = The books agree with the bank: { $amount } as of { $day }.
bank-differs = As of { $day }, the bank shows { $bank } and the books show { $books }.
bank-all-found = Every transaction up to { $day } is in the books. The statement gives no balance to compare.
bank-some-missing = Some transactions up to { $day } aren't in the books.
bank-missing = Income that isn't in the books
submit-record-missing = Record this income
bank-unexplained = Payments that aren't in the books
bank-unexplained-about = Each of these, including bank fees, needs an approved request that is marked as paid.
fault-statement-headings = No row has headings for a date and an amount. Name the columns “Date”, “Description” and “Amount”, and import the file again.
fault-statement-empty = The statement has no transactions.
fault-statement-cells = Line { $line } has a broken quotation, or more cells than there are headings.
fault-statement-date = Line { $line }: { $cell } isn't a date.
fault-statement-amount = Line { $line }: { $cell } isn't an amount in { $currency }.
bank-absent = In the books, but not on the statement
payee-group = Pay another group
fault-payee-books = Choose another group on this site that keeps its books in { $currency }. Pay any other group as a supplier.
debts = Between groups
debts-about = A payment to another group is a debt until that group has recorded and confirmed it.
debt-owed = We owe { $amount } to { $group }, approved { $day }
debt-due = { $group } owes us { $amount }, approved { $day }
submit-record-received = It has arrived: record it
payment-from-group = Payment from { $group }

# Paying in coins from another account
field-paying-account = Pay from
hint-paying-account = The address of the Keplr account that has the money. It approves this payment, and gets no vote.
pay-in-dues = This counts towards your dues only if the paying account is one of the wallets on your member page.
pay-in-payout = Before your first stake, give the address to which it should be paid back. You can stake once that address takes effect, usually after 7 days.

## Joint books

problem-treasurer-only = Only the treasurer can do this. In a joint group, the account holder's treasurer makes the payments.
problem-not-waiting = This isn't waiting in the books. Somebody may have dealt with it already.
problem-not-the-confirmer = Somebody else must confirm this entry. In joint books, that is another partner's treasurer.
problem-statement-unreadable = The bank statement can't be read.
problem-no-bank-account = A joint group has no statement of its own. Import it in the group that holds the account.
problem-books-not-open = These books aren't open: the venture hasn't started yet, or has ended.
problem-books-started = This group already keeps joint books.
problem-no-joint-books = This group keeps no joint books.
problem-books-not-a-partner = Your group isn't a partner in that joint group.
problem-no-shared-currency = Joint books need partners that all keep books on this site, in the same currency.
books-lead-joint = The money is in the bank account of { $group }. Income counts once a second partner has confirmed it.
books-forming = Don't transfer any money yet. The books open once all partners have agreed.
books-called-off = This venture was called off. All shares are back in the partners' own books.
books-closed = This venture has closed. Each partner's Bookkeeping page shows what it is still owed.
books-in-account = In the account of { $group }
books-paid-in = Paid in
books-paid-in-by = Partners that have paid: { $count } of { $all }
books-unpaid = Approved, not yet paid
books-unpaid-count = Transfers to make: { $count }
books-shares = Each partner's share
books-shares-about = This is what each would get back if it left today.
books-put-in = Put in { $amount }
books-held = This account also holds { $amount } for { $venture }. Record that group's income in its own books first.
to-confirm-joint = One partner's treasurer records an entry, and another's confirms it. One of the two must hold the bank account.
books-sole-partner = Only one partner is left, so its members confirm this by a vote.
books-put-to-vote = Put it to a vote
books-title-confirm = Confirm an entry of { $amount }
debt-share = { $group } pays in { $amount }, approved { $day }
submit-pay-share = Record our share
books-record-own = Record it in our books
books-transfer-to = First transfer it to the bank account of { $group }. Its treasurer can give you the details.
books-same-account = No transfer is needed, because the money stays in the bank account of { $group }.
books-debt-recorded = It has been recorded, and is waiting to be confirmed.
books-share-cancelled = Share cancelled
books-refund = Share of the unspent money
books-paid-for = The treasurer of { $group } pays this from the money of { $venture }.
request-about-joint = Once the partners approve it, the account holder's treasurer pays it.
request-about-joint-member = All partners' members will see the payee's name. Once they approve, the account holder's treasurer sees the bank details and pays.
books-requests = Asked to pay in
books-requests-about = Each partner decides for itself.
books-share-request = { $venture } asks { $group } to pay in { $amount }
books-handover = { $from } must transfer { $amount } to { $to }, which now holds the money of { $venture }
books-handover-about = This stays here until the new account holder confirms that the money has arrived.
submit-accept-handover = It has arrived
books-would-get-back = As of today, { $group } would get back { $amount }.
books-would-hand-over = It would transfer the rest of the money to the partner with the largest share.
page-books-start = Start joint books
books-about-start = { $group } can keep books for money in one partner's bank account. Enter an amount to ask the partners for a first total.
field-books-holder = Whose bank account holds the money?
field-books-split = How is the amount split?
books-split-equal = Equally
books-split-votes = By the partners' votes
page-books-ask = Ask partners to pay in more
books-about-ask = Enter how much more { $group } needs. It is split by what each partner has put in, and replaces any earlier request. The partners first vote on the request together. Each then votes on whether to pay its part.
books-title-ask = Ask the partners for { $amount } more
page-books-pay-in = Pay in a share
books-about-pay-in = The members of { $group } vote on this. Nothing is paid unless they agree.
books-title-pay = Pay { $amount } into { $venture }
page-books-leave = Leave this venture
books-about-leave = The members of { $group } vote on this. A partner that leaves is owed its share of the unspent money, after approved payments.
books-title-leave = Leave { $venture }
page-books-close = Close this venture
books-about-close = All partners leave { $group }, and its unspent money is shared out. This can't be undone.
books-title-close = Close { $venture }
need-pay-share = Pay in your group's share
need-record-debt = Record a payment from another group
need-answer-share-request = Your group is asked to pay in more
need-hand-over = Transfer a venture's money to its new account holder
need-accept-handover = Confirm that a venture's money has arrived
