## The frame

nav-commons = Shared
nav-sign-in = Sign in
nav-you = You
nav-more = More
nav-sections = Sections
your-groups = Your groups
export = Export
about-this-page = Verify this page
page-search = Search

## Groups

page-groups = Groups
search-groups = Search groups
no-groups = No groups found.
your-group = your group
count-members = { $count ->
        [one] 1 member
       *[other] { $count } members
    }
count-open = { $count ->
        [one] 1 open proposal
       *[other] { $count } open proposals
    }
