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
no-bank-details = No bank details were given.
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
