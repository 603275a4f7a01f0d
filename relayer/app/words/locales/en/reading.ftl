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
list-repeats-add = One person: add up the amounts
list-repeats-first = One person: use only the first row
list-repeats-different = Different people: keep every row
list-ask-first-row = Is row { $row } a person, or the headings?
list-first-row-person = A person
list-first-row-headings = The headings
list-ask-second-people = The columns from { $column } on seem to hold a second person. Are they members too?
list-second-people-both = Yes, each person is a member
list-second-people-first = No, only the first person in each row
list-ask-day-or-year = Does { $cell } name a day or a year?
list-day-or-year-day = A day: the next one with that date
list-day-or-year-year = A month and a year
columns-other-currency = This column seems to be in { $other }, but your books are in { $currency }. Amounts aren't converted, so choose “Don't save” unless they are in { $currency }.
list-rows-heading = Rows that we didn't read as members ({ $count })
list-rows-hint = Tick a row to include it.
list-rows-sum = { $taken ->
    [one] { $taken } person was
   *[other] { $taken } people were
    } read from the list, and { $left ->
    [one] { $left } row was
   *[other] { $left } rows were
    } left out.
list-skipped-title = It is above the headings.
list-skipped-comment = It starts with #, like a comment.
list-skipped-headings = It repeats the headings.
list-skipped-total = It looks like a total.
list-skipped-no-name = It has no name.
list-skipped-no-address = It has no email address, so it may be a title.
list-skipped-answer = Left out by the answer about { $subject }.
list-skipped-left = The membership ended on { $day }, according to { $column }.
list-skipped-repeat = It repeats row { $row }.
list-hidden-rows = hidden rows
list-nobody-left = Everybody on the list has been left out, because of { $causes }. Change that answer, or tick the rows to include.
list-rejoined = These people count as members, because they joined after the day on which they left: { $names }.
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
