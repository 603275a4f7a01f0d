## Amounts

fault-amount-large = This amount is too large.
fault-amount-ambiguous = This could mean { $thousands } or { $decimal }. Write the one that you mean.
fault-amount-thousands = If you mean { $thousands }, write it without a thousands separator.
fault-no-currency = You aren't acting for a cooperative, so the currency is unknown. Leave this empty.

## Filters

fault-day = Write a date as year, month and day, such as 2027-03-31.

## Problems in a list of members

list-empty = The list has no members. Write one member on each line.
list-more-problems = { $count ->
        [one] 1 more row has a problem.
       *[other] { $count } more rows have problems.
    }
list-open-quote = A quotation mark (") is opened here and not closed. Close it or remove it.
list-encoding = The characters of this name can't be read. Export the contacts again as UTF-8.
list-commented = This row starts with #, so it could be a member or a comment. Delete the row, remove the #, or put the first cell in double quotes.
list-above-headings = This row has a wallet but is above the headings. Move it below them, or delete it.
list-needs-headings = It isn't clear which cells are the name. Add a first row of headings, with “name” and either “email” or “wallet” among them.
list-extra-cells = This row has more cells than there are headings. If the name has a comma, put it in double quotes.
list-no-name = This row has no name. Add one, or delete the row.
list-email-without-name = This row has an email address but no name. Add a name.
list-long-name = The name has { $count } characters, and only { $limit } fit.
list-hidden-in-name = The name contains a hidden character, such as one that changes the direction of text. Delete the name and type it again.
list-error-as-name = { $value } is a spreadsheet error, not a name. Fix the formula, or type the name.
list-email-in-name = The name contains an email address, which others would see. Remove the address, or move it to a column headed “email”.
list-no-wallet = This row has no wallet. Add one, or delete the row. If it holds the headings, call the columns “name” and “wallet”.
list-no-email = This row has no email address. Add one, or delete the row. To invite somebody on paper, use a list with the headings “name” and “email”, and leave their address empty.
list-without-email = There is no email address for { $names }. Invite them on paper.
list-standing = { $value } isn't a standing. Write core, contributor or observer, or rename the column to ignore it.
list-weight = { $value } isn't a weight. Write a whole number from 1 to { $limit } in digits only, or rename the column to ignore it.
list-second-table = Columns { $first } and { $second } hold a second table of members. Move its rows below the first table, or delete those columns.
list-standing-without-heading = Column { $column } says { $value }, but has no heading, so this member would get a vote. Give the column the heading “standing”, or another heading to ignore it.
list-unknown-columns = It isn't clear which column holds the names. Give it the heading “name”, in a first row of headings.
list-unknown-file = This file can't be read as a list. Upload an Excel (.xlsx), OpenDocument (.ods), CSV or vCard file.
list-workbook-too-large = This spreadsheet unpacks to more than { $limit } MB. Save only the list as CSV, and upload that.

## Notices about a list of members

list-skipped-lines = These rows were skipped as titles, comments or repeated headings: { $rows }.
list-ignored-columns = These columns will not be saved: { $columns }.
list-skipped-wallets = These rows have a wallet, but were skipped because they start with #: { $rows }. To add these members, remove the #.
list-column = column { $number }
list-ignored-standing = Row { $row } says { $value } in the ignored column { $column }, but every member will get a vote. If that column says who votes, change its heading to “standing”.
list-read-as-standing = The column { $column } was read as each member's standing. Contributors and observers don't vote.
list-read-as-weight = The column { $column } was read as each member's weight, which counts only in a group with fixed weights.
list-joined-names = In these rows, several cells were joined into the name: { $rows }. To choose the columns yourself, add a first row of headings.
list-repeated-names = These rows have the same name as another row: { $rows }. Each row becomes a separate member. If one person is listed twice, keep one row.
list-several-addresses = These rows have several email addresses, and only the first will be used: { $rows }.
list-unused-emails = The email addresses were ignored, and won't be published.
list-read-as-name = Names were read from { $columns }. If that is wrong, give the right column the heading “name”.
list-lapsed = These rows look like people whose membership has ended: { $rows }.
list-shared-addresses = These rows have the same email address as another row: { $rows }. Each row becomes a separate member. If one person is listed twice, keep one row.
list-row = Row { $row }, { $name }: { $note }
list-others = { $count } more
list-confirm = If that is right, send the form again.
