## The opening entry

field-first-entry = Start of the books
hint-first-entry = An opening balance doesn't count as income.
opening-entry-tick = This is the opening balance: money that the group already had on this date
opening-entry-fold = Choose the opening balance
opening-entry-about = The opening balance isn't income. Rows of a bank statement from before its date are part of it.
opening-entry-none = None: the group started without money
field-opening-entry = Entry with which the books began
submit-mark-opening = Save
fault-opening-entry = An opening balance can't have a payer, or be in joint books.

## Statements

statement-in-opening = Included in the opening balance ({ $count })
statement-is-in-opening = The books began on this day. Does the opening balance already include this row?
statement-is-in-batch = This row and others of its day add up to one entry in the books. Are they the same money?
statement-quotes-reference = It has the reference of a payment between groups. Choose Change to record it as a transfer for that payment
statement-before-opening = Entries in the books from before the opening balance: { $count }. If that balance includes them, they count twice. You can reverse them under Bookkeeping.
bank-before-books = This statement ends on { $day }, before the books began. There is nothing to record.
fault-statement-rows = The file has at least { $count } rows, and a statement can have { $limit }. Download a shorter period from your bank.

## The year's report

report-other-income = Other income
position-heading = Position on { $day }
position-has = The group has
position-is-owed = It is owed
position-owes = It owes
position-net = That leaves
position-bank = Money at the bank
position-with-holder = Money in another group's bank account
position-advanced = Advanced to joint groups
position-from-holder = Advanced by the account holder
position-share = Share in { $group }
position-arrears = Unpaid dues
position-advances = Dues paid in advance
position-dues = Dues to { $group }
position-overpaid = Overpayments
position-costs-owed = Shared costs to approve
position-costs-due = Shared costs that partners have yet to approve
position-other-debts = Other debts
position-stakes = Members' own money
position-capital = Members' share capital
position-reserves = Reserves
position-shortfall = Shortfall
position-capital-used = Capital that has been spent, for example on property
position-basis = Equipment, stock and loans aren't included.

## Share capital and write-offs

capital-and-balance = On { $day }, the members hold { $capital } of share capital in all, and the group has { $balance }.
capital-partly-covered = If all shares were repaid alike, that money would cover { $covered } of this { $amount }.
capital-overdrawn = This repays { $amount } more than the member's share capital. Check the member's account before you pay.
fault-capital-repaying = A proposal would repay { $amount } of share capital to { $member }, and this change would leave less than that. Withdraw the proposal first, or wait for its result.
adjustment-close-debt = Close this debt
adjustment-close-debt-about = The write-off already counts as spending. This entry adds the whole debt, so that the books keep only the money that arrived.
adjustment-excess = Approve a further { $amount } that has already been paid to { $name }
adjustment-write-off = Write off { $amount } that the group is owed. No money is transferred

## Stored values that can't be parsed

unreadable-warning = Some figures may be wrong. The site can't read { $count } of the stored records in { $topics }.
unreadable-accounts = the members' accounts
unreadable-statement = the bank statement
unreadable-transfers = the transfers
unreadable-settings = the settings of the books
unreadable-advice = Nothing has been deleted. Ask the site's host to repair the records, or enter what is missing again.
need-check-figures = Check the books
submit-figures-checked = I have checked the figures
checkup-books = Groups' books
unreadable-none = No unreadable record is waiting to be checked.
unreadable-found = The site can't read { $count } of the stored records: { $rows }.
unreadable-remedy = The table unreadable_rows lists them. Repair them from a backup and restart, or ask the treasurer to enter them again. The treasurer then ends this warning under Bookkeeping.
