## Questions about a bank statement

doubt-sheet = The file has several sheets. Which is the statement?
doubt-fees = Do the amounts already include the fees under { $column }?
doubt-undated = Some rows have no date under { $column }. What does that mean?
answer-fees-included = Yes, or each fee has its own row
answer-fees-additional = No, the bank took them as well
answer-all-accounts = Every row is ours
answer-ignore-balance = Ignore the balance in this file
answer-no-money = No money moved
column-role-account = Says which of our accounts it is in
statement-answers = Answers about this file
statement-forget = Forget all answers and start again
left-out-corrected = The bank has replaced or deleted line { $line }: { $text }
left-out-corrects-earlier = Line { $line } corrects a transaction that isn't in this file, and was left out: { $text }. Import a statement that covers both.
fault-statement-archive = A ZIP file can hold several statements only if all are CAMT files of one kind, and { $name } isn't. Unpack it, and import the statements one by one.
fault-statement-in-archive = In { $name }: { $fault }

## Questions about a list of members

list-needs-answers = Answer the questions below the list.
list-which-sheet = Which sheet has the current members?
list-sheet-read = Only the sheet { $name } was read.
list-ask-value = What does { $value } mean under { $column }?
list-ask-blank = What does an empty cell mean under { $column }?
list-answer-voter = They can join and vote
list-answer-contributor = They join as contributors, without a vote
list-answer-observer = They join as observers, without a vote
list-answer-leave-out = Leave them out
list-left-out = Left out: { $names }.
list-without-vote = Without a vote: { $names }.
columns-title = Is this what your columns mean?
columns-column = Column
columns-samples = First rows
columns-meaning = Read as
columns-choose = Choose an answer.
columns-only-one = Only one column can mean this.
columns-no-name = Choose “Name” for the column that holds the names.
columns-many-statuses = A list can have { $limit } different statuses, but this has { $count }. Choose another meaning.
columns-as-unused = Don't save
columns-as-name = Name, or first name
columns-as-last-name = Last name
columns-as-email = Email
columns-as-status = Status or kind of member
columns-as-joined = Joined on
columns-as-left-on = Left on
columns-as-office = Office
columns-as-board = On the board (yes or no)
columns-as-term-end = End of term
columns-as-share = Share capital
columns-as-share-count = Number of shares
columns-as-owed = Amount owed
columns-as-owed-count = Months or years owed
columns-as-dues = Their regular dues
columns-as-standing = Right to vote
columns-as-weight = Number of votes
columns-as-wallet = Sign-in method
list-ask-hidden = Should these people join, although their rows are hidden?
list-answer-left = They have left
list-row-hidden = hidden row
list-row-left = has left
list-ask-repeats = Some people are in the list twice or more. What do their rows mean?
list-repeats-hint = { $names }. If two people share a name, add an initial to one of them.
list-repeats-add = One person: add up the amounts
list-repeats-first = One person: use only the first row
list-left-out-money = The amounts of { $names } won't be in the books, so keep your own record. { $totals }
list-total-shares = The shares total { $amount }.
list-total-owed = The arrears total { $amount }.
list-total-reach = Besides you, we can reach { $email } by email and { $paper } on paper.
field-period-value = Dues for one month or year
hint-period-value = Each number in that column is multiplied by this amount.
own-row = Which one are you?
own-row-nobody = I am not in this list
own-row-same-address = { $name } has your email address. Check whether that is you.
wizard-column-dues = Dues
import-total-capital = Share capital: { $amount } in all, for { $people }.
import-total-dues = Arrears: { $amount } in all, for { $people }.
import-own-dues = The list gives the dues of { $people }. An amount that differs from the usual dues becomes their own rate, for the same period.
fault-own-dues-alone = The list gives each member's dues. Enter the usual dues too, and how often they are due.
fault-amount-negative = Enter an amount of 0 or more. { $amount } is negative.
fault-overdrawn = The books can't start below 0. Leave this empty, and record the balance once the account is no longer overdrawn.

## Pictures that a browser scrambles

photo-scrambled = Your browser's protection against fingerprinting keeps this page from making the photo smaller. Choose a smaller file.
card-scrambled = Your browser's protection against fingerprinting keeps this page from reading the camera. Type the code instead.

## The year's report

submit-report-year = Show, and remember the month
report-capital = Share capital changed the balance by { $amount }. It is neither income nor spending.
report-bank = From the books to the bank
report-unpaid = Approved but not yet paid
report-held = Held for joint groups and committees
report-in-transit = Other transfers and corrections in progress
report-bank-expected = The bank should have
report-no-statement = No statement with a balance has been imported for this year.
fault-report-month = The first month must be from 1 to 12, but is { $month }.
