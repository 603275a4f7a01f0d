# The wizard
wizard-step-group = Group
wizard-step-people = People
wizard-step-money = Money
wizard-title-group = Describe your group
wizard-title-people = Who is in the group?
wizard-title-money = Does the group have money?
preset-federation-with-dues = Federation
fact-federation-with-dues-1 = Each member co-op has one vote
fact-federation-with-dues-2 = It has its own officers, dues and bank account
fact-federation-with-dues-3 = A co-op votes through a delegate, or by its members
wizard-options = More options
wizard-rotation = Take turns as chair, secretary and treasurer
wizard-hint-rotation = A turn that isn't answered in 14 days moves to the next member. Without turns, the members elect their officers.
wizard-hint-list = One person per line: their name and email address. Or paste your spreadsheet as it is, and then choose what each column means.
wizard-change-list = Change the list or the privacy
wizard-read = { $count ->
    [one] You start alone
   *[other] { $count } names, including yours
    }
wizard-more-people = { $count } more
wizard-column-name = Name
wizard-column-email = Email
wizard-column-joined = Joined
wizard-column-share = Share
wizard-column-owed = Owes
wizard-column-check = To check
wizard-same-name = Same name as another row. If it is one person, keep one row.
wizard-same-address = Same address as another row. If it is one person, keep one row.
wizard-on-paper = None, so invited on paper
wizard-invites-own-address = { $name } has your email address. If that is you, go back and choose that row as yours.
wizard-date-order = What comes first in the date { $cell }?
wizard-day-first = The day
wizard-month-first = The month
field-share-value = Value of one share
hint-share-value = Your list seems to count shares. If its numbers are money, read that column as “Share capital”.
fault-listed-day = { $cell } isn't a date. Write it like 2028-05-31.
fault-listed-amount = { $cell } can't be read as an amount in { $currency }. { $fault }
fault-amounts-need-books = Shares and arrears need a currency. Choose one in the first step, or don't save those columns.
problem-negative-share = A share can't be negative.
problem-founding-person-unknown = Nobody has this position in the lists of members.
field-first-officers = Officers
field-first-rules = Rules
wizard-hint-officers = Each takes office once two other members confirm that they have joined.
wizard-next-meeting = Your next annual meeting (optional)
wizard-hint-next-meeting = First terms without a date end on this day, or after a whole term if that is sooner.
fault-first-meeting = The next annual meeting must be from today to { $latest }, but you entered { $day }.
wizard-no-handover = This site creates groups with older software. Until your group votes for an update, a meeting can replace officers only from the last week of their terms.
problem-founding-needs-update = This site creates groups with older software, which lacks “Any two directors”. Go back and change that rule. You can add it once the group has voted for an update.
wizard-office = Office
wizard-no-office = No office
wizard-officer = Held by
wizard-nobody = Nobody yet
wizard-term-ends = Term ends
wizard-more-officers = Add board members or other officers
wizard-unknown-offices = Your list also has { $titles }. Such a title becomes an office only if you choose it below.
wizard-outside-board = Not on the board: { $names }. If they vote on the board, add them as board members too.
fault-first-term-over = This term ended on { $day }. If they are still in office, enter the day of your next election.
fault-first-term-long = This term ends on { $day }, but the rules allow it only until { $latest }.
fault-first-officers-many = You can fill { $limit } offices, but have chosen { $count }.
fault-first-role = The rules lack this office, or only a vote can fill it.
fault-first-person = This person isn't in the list.
fault-first-places = You have chosen { $count } people for this office, but the rules allow { $limit }.
fault-first-twice = This person has this office twice.
fault-first-cooperatives = List at least one cooperative. A row with an office counts as a person.
wizard-change-rules = Change these rules
wizard-edit-rules = Change the rules
wizard-hint-money = All of this is optional. It stays a draft until the treasurer has checked it.
field-balance = Money in the bank
field-dues = Dues for each member
field-first-dues = First due on
hint-first-dues = Enter anything that members owe from before this day as arrears.

# The invitation
join-accepts-terms = By joining, you accept the rules below.
join-officers-note = A link gives no office. Other members first confirm that each officer has joined, and the members can replace any officer.
mail-invitation-officers = The link shows the group's rules before you join. These people are named as its officers:
first-term-until = { $role } until { $day }
need-renew-invitations = Send new links for expired invitations

# Confirming the officers
page-first-officers = Confirm the officers
need-confirm-officers = Confirm the officers
submit-confirm-officers = Confirm these officers
field-has-joined = Who has told you that they have joined?
hint-has-joined = Ask them in person or by phone. Tick only the people who should have these offices.
first-officers-why = Somebody else could have used an officer's invitation, so officers start only once other members have confirmed them.
first-officers-none = No officer is waiting to be confirmed.
first-officers-waiting = Not in office yet
first-officers-wrong = If somebody is named wrongly or never joins, the members can vote to give the office to another member.
first-officer-absent = Hasn't joined yet
first-officer-confirmations = { $count ->
    [0] Has joined, and nobody has confirmed that yet
   *[other] Confirmed by { $names } ({ $count } of { $needed })
    }
first-officer-decline = Decline my office: { $role }
problem-officers-wait = Too few members have joined to confirm the officers yet.
problem-no-officer-chosen = Choose at least one officer who still needs your confirmation.
officers-took-office = Now in office: { $names }
mail-officers-confirmed = Officers have been confirmed
mail-officers-confirming = The members who have joined can now confirm the officers
mail-absent-confirming = You are invited to { $group }, which has stopped waiting for everybody to join. Its members ({ $joined } so far) can now make decisions, and confirm these officers:
mail-absent-confirmed = You are invited to { $group }. Its members ({ $joined } so far) have confirmed officers. These people are in office, or are named for one:
mail-listed-confirming = { $group } has stopped waiting for everybody to sign in. The members who have signed in ({ $joined } of { $members }) can now make decisions, and confirm these officers:
mail-listed-confirmed = The members of { $group } who have signed in ({ $joined } of { $members }) have confirmed officers. These people are in office, or are named for one:
mail-absent-join = To take part, open the link in your invitation. If you have no link that works, ask an officer for a new one. In an officer's first 90 days, a simple majority can recall them.

# The drafts of the books
page-opening = Open the books
need-opening = Check the opening figures
opening-from-founder = Drafted by the founder
opening-about = The founder drafted these figures. Check them against your records. A second member then confirms the balance, the bank account, the shares and the arrears.
need-confirm-opening-accounts = Check the opening shares and arrears
opening-accounts-by = The opening shares and arrears, entered by { $name }, need a second member
opening-accounts-discarded = The opening shares and arrears that you entered were discarded
opening-balance-drafted = The opening balance isn't included yet. It is a draft until the treasurer has checked it.
opening-balance-waits = The opening balance isn't included yet. It is waiting for a second member.
opening-has-entries = The books already have entries. Leave their money out of the balance below, so that it counts only once.
opening-dues-kept = { $rate } These dues already apply. Leave their amount empty to keep them.
opening-bank-kept = The bank account has already been entered. Leave its field empty to keep it.
opening-without = Start without these figures
opening-entry = Opening balance
opening-reason = From the member list at founding
act-opening-balance = Record the opening balance, for a second member to confirm
submit-enter-opening = Enter in the books
submit-discard-opening = Delete the drafts
field-balance-day = Day of the balance
field-corrected-shares = Corrected shares
hint-corrected-shares = A line such as “Jo Example: 120” replaces that member's amount in the table. 0 removes it.
field-corrected-arrears = Corrected arrears
table-drafted-accounts = Shares and arrears
col-drafted-share = Share capital
col-drafted-arrears = Arrears
problem-no-drafts = No opening figures are waiting to be entered.
problem-drafts-wait = The opening figures wait until enough members have joined, and the treasurer has been confirmed.

# Joining dates
page-joining-dates = Correct joining dates
joining-dates-about = Record when members joined your organisation. These dates give no right to vote, and change nobody's dues.
field-joining-dates = Members and dates
hint-joining-dates = Write a line such as “Jo Example: 2019-05-01” for each member. “Jo Example:” removes the date.
submit-joining-dates = Save
fault-joining-date = A joining date must be from 1900-01-01 to { $today }, but this is { $day }.
fault-date-order = { $cell } could start with the day or the month. Write it like 2019-05-31.

# The checklist
first-steps = First steps
first-step-done = Done
first-step-members = Bring everybody in
first-step-officers = Put the officers in place
first-step-books = Open the books
first-step-decision = Make a first decision
first-status-alone = Nobody has been invited yet.
first-status-unsent = The founder has yet to send the invitations.
first-status-joined = { $joined } of { $count } invited people have joined. See who is missing.
first-status-waits = This can start once most members have joined, or on { $day }.
first-status-waits-for-voters = This can start once more than half of the voting members have joined.
first-status-no-officers = The group has no officers yet.
first-status-reserved = { $count ->
    [one] One office is
   *[other] { $count } offices are
    } waiting for the members' confirmation.
first-status-absent = { $count ->
    [one] One office is waiting for its holder
   *[other] { $count } offices are waiting for their holders
    } to join.
first-status-drafted = The treasurer has yet to check the founder's figures.
first-status-balance-waits = A second member has yet to confirm the balance.
first-status-accounts-wait = A second member has yet to confirm the shares and arrears.
first-status-no-balance = If the group has money, the treasurer records it as the first income.
first-status-decision = Try something small, so that everybody learns how to vote.
