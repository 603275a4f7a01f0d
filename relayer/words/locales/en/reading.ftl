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
list-ask-lapsed = These people seem to have left, or their rows are hidden. Should they join?
list-answer-voter = They can join and vote
list-answer-contributor = They join as contributors, without a vote
list-answer-observer = They join as observers, without a vote
list-answer-leave-out = Leave them out
list-strictest = If several answers are about one person, the strictest applies.
list-other-values = Does anything else in the list say who votes?
list-left-out = Left out: { $names }.
list-without-vote = Without a vote: { $names }.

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
