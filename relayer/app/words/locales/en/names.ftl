# Renaming a group, and correcting a member's name.

page-rename = Rename the group
submit-rename = Put to a vote
rename-about = The new name appears everywhere on the site once the vote passes. Links keep working.
rename-keeps = The texts that members sign and the references for transfers to other groups keep the name { $name }.
rename-title = Rename { $group } to { $name }
do-rename = rename the group to “{ $name }”
fault-same-group-name = The group already has this name.
page-my-name = Correct my name
submit-my-name = Save
submit-propose-name = Ask the group for this name
my-name-about = Your name changes at once in { $group }. Its officers see your former names until you erase your data.
my-name-public = Names in this group are public. Visitors see your former name until the group votes to change it.
fault-not-a-name = Enter a name, with at least one letter.
problem-name-invalid = This name can't be used.
problem-name-needs-decision = This name needs a vote, because it looks like somebody else's or you share your membership. You can add an initial, or ask the group for this name.
problem-name-changed-often = You can change your name 5 times a day. Try again tomorrow.
problem-name-awaits-import = You can change your name once the group's archive has been imported.
page-former-names = Former names
former-names-about = Only officers see this list. A member's names leave it when they erase their data.
former-names-before = Formerly { $names }
former-names-none = There are no former names.
former-names-more = Show more
act-withdraw-joint = Withdraw our proposal
about-withdraw-joint = Voting stops in every group, and the votes so far don't count. You can make a new proposal afterwards.
