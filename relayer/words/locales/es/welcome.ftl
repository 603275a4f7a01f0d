## The landing page, and creating a group

