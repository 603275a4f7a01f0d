## Letters and mail for members who haven't signed in

page-letters = Letters to print
letters-open = Print letters
letters-count = { $count ->
        [0] Nobody needs a letter.
        [one] One letter. Print it, or save it as a PDF file.
       *[other] { $count } letters, each on its own sheet. Print them, or save them as one PDF file.
    }
letters-add-mailed = Also print for those who should get it by email ({ $count })
letters-next = Continue with the remaining letters ({ $count })
letters-results-reach = Sending the results
letters-due-notice = Some members need a printed notice of { $title }
letters-due-results = Some members need the results of { $title } on paper
letters-due-dues = Some members need a printed letter about their dues
letters-due-announcement = Some members need a printed copy of { $title }
letters-enclose = Download { $name }, and enclose a printed copy with each letter
problem-no-announcement-letters = An announcement's author and the secretary can print it for two weeks.
problem-no-letters = A meeting's organiser and secretary can print its notice until it begins, and its results for two weeks after the minutes are signed.
notice-unconfirmed = People on an earlier list who got nothing, because the officers have yet to confirm them under People: { $count }.
letter-greeting = Dear { $name },
letter-results-heading = Results of the meeting: { $title }
letter-results = The minutes of the meeting on { $day } have been signed. These are its results.
letter-dues-heading = Your dues
letter-owed = You owe { $amount }, as of { $day }.
letter-rate = Your dues are { $amount } { $every }.
letter-pay-to = Please pay to:
letter-ask-treasurer = Please ask the treasurer how to pay.
letter-reference = Give this reference with every payment: { $reference }
letter-paid-already = If you have paid recently, the treasurer may not have recorded it yet.
letter-enclosed = Enclosed: { $name }
letter-contact-treasurer = If you have a question, ask the treasurer, { $name }.
letter-contact-secretary = If you have a question, ask the secretary, { $name }.
letter-contact-officer = If you have a question, ask { $name }.
letter-write-to = You can write to us at { $address }.
letter-no-reply = A reply to this email won't reach the group.
letter-mail-footer = You get this because you are on the member list of { $group }. To stop these emails, or to ask to sign in:
letter-paper-footer = To get these letters by email, or to take part online, ask the secretary.
letter-settings = Emails from { $group }
letter-mail-on = Members get the officers' announcements, the notices and results of meetings, and what they owe. Stopping these emails changes nothing about your membership.
letter-mail-off = These emails have stopped. The secretary and the treasurer can print letters for you instead.
submit-letter-resume = Send me these emails again
letter-sign-in-about = If you sign in, you can also vote online and see your account. You keep your payment reference.
submit-letter-sign-in = Ask to sign in
letter-sign-in-asked = The group has your request. You'll get an invitation once it has been approved.
problem-letter-link = This link is incomplete, or your address has changed. Use the link in the latest email, or ask the group's secretary.

## Announcements to the whole list, replies and addresses that bounce

about-officers-announcement = You are an officer, so it is also emailed to the members who haven't signed in. You can then print letters for those without email.
about-members-announcement = Members who haven't signed in are emailed only an officer's announcements. You can print letters for them afterwards.
about-printed-announcement = You can then print letters for the members who haven't signed in.
about-later-file = A file that you add now isn't emailed. To send one, attach it to a new announcement.
field-enclosure = File (optional)
hint-enclosure = One file of up to 2 MB, which is sent with each email.
page-reply-address = Reply address
about-reply-address = Members can reply to the group's announcements, meeting notices and bills. Their replies go to this address, which is also printed on letters.
field-reply-address = Email address
hint-reply-address = Every member will see it. Use one that the next officers can take over.
submit-reply-address = Save
reply-address-saved = Saved. Replies to new emails will go to this address.
reply-address-removed = The group has no reply address now.
reply-address-set = Set a reply address, so that they can answer
reply-address-missing = They can't answer until the secretary sets a reply address.
letters-bouncing = If emails to this address bounce
letters-bouncing-about = Stop the emails, and print letters for this member instead.
letters-mail-stopped = Emails to this member have stopped, so they get printed letters.
letters-mail-restarts = The emails start again if you change the address, or if the member uses the link in an earlier email.
submit-switch-to-letters = Switch to letters
submit-switch-to-email = Switch back to email
